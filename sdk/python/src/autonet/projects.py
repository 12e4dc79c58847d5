"""Training projects and their models."""

from collections.abc import Iterable, Iterator
from typing import Self

from .client import Client
from .errors import AutonetError
from .ids import with_kind
from .models import DownloadedModel, download
from .v1 import gateway_pb2 as api
from .v1.project_pb2 import ProjectEvent, ProjectState, RoundSummary


class Project:
    """A training project. Round 0 stands for its latest model."""

    def __init__(self, client: Client, project_id: str) -> None:
        self.id = with_kind("project", project_id)
        self._client = client
        self._gateway = client.gateway
        self._process = client.gateway.parse_process(self.id)

    @classmethod
    def all(cls, client: Client) -> list[Self]:
        gateway = client.gateway
        kind = next(kind.number for kind in gateway.network.kinds if kind.label == "project")

        def attempt() -> list[Self]:
            listed = gateway.stream(api.ListProcessesRequest(kinds=[kind]), api.ListProcessesResponse, gateway.timeout)
            return [cls(client, each.process.hash.hex()) for each in listed if each.process.kind == kind]

        return gateway.retry(attempt)

    def state(self) -> ProjectState.Founded:
        state = self._gateway.call(api.GetProjectRequest(project=self._process), api.GetProjectResponse).project
        if not state.HasField("founded"):
            raise AutonetError("NO_SUCH_PROCESS", f"there is no {self.id}; check the id")
        return state.founded

    def rounds(self) -> Iterator[RoundSummary]:
        """Yields past and future attempts until the project completes. A failed attempt has no `model`."""
        self.state()  # A mistyped id must fail instead of waiting.
        for entry in self._gateway.watch(self.id):
            yield from (event.summary for event in entry.events(ProjectEvent.AttemptEnded))
            if entry.events(ProjectEvent.Completed):
                return

    def models(self) -> list[api.Model]:
        return list(self._gateway.call(api.ListModelsRequest(project=self._process), api.ListModelsResponse).models)

    def best_round(self) -> int:
        """The round of the project's result so far; 0, the latest, if the gateway ranks no model."""
        return next((model.round for model in self.models() if model.rank == 1), 0)

    def download_model(self, round: int = 0) -> DownloadedModel:
        request = api.GetModelRequest(project=self._process, round=round)
        return download(self._client, self._gateway.call(request, api.GetModelResponse).model)

    def infer(self, inputs: Iterable[api.Sample], round: int = 0) -> list[api.Prediction]:
        """Free inference on the node, for inputs that are already encoded (docs/data.md)."""
        request = api.InferRequest(project=self._process, round=round, inputs=inputs)
        return list(self._gateway.call(request, api.InferResponse).predictions)
