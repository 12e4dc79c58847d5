"""Training projects and their models."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Self

from .client import Client
from .errors import AutonetError
from .ids import with_kind
from .models import DownloadedModel, download
from .v1 import gateway_pb2 as api
from .v1 import project_status_pb2 as status
from .v1.project_pb2 import ProjectEvent, ProjectState, RoundSummary


@dataclass(frozen=True)
class OpenReport:
    """A trial that can ban a project. `answer_by` and `answer_command` are None once the time to answer is over."""

    trial: str
    answered: bool
    answer_by: datetime | None
    answer_command: str | None


def _open_report(report: status.OpenReport) -> OpenReport:
    trial = f"trial:{report.trial.hash.hex()}"
    if not report.answer_until_millis:
        return OpenReport(trial, report.answered, None, None)
    command = (
        f"proposal create dao:{report.organisation.hash.hex()} --title Answer --answer {trial} --text"
        if report.HasField("organisation")
        else f"jury evidence {trial}"
    )
    answer_by = datetime.fromtimestamp(report.answer_until_millis // 1000, UTC)
    return OpenReport(trial, report.answered, answer_by, f'autonet {command} "YOUR ANSWER"')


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

    def reports(self) -> list[OpenReport]:
        """The newest 10 open reports, as the gateway states them. After a ban, `state().banned_by` is set instead."""
        request = status.ListProjectsRequest(projects=[self._process])
        listed = self._gateway.call(request, status.ListProjectsResponse)
        if listed.partial:
            raise AutonetError("UNAVAILABLE", "the node cannot list every report yet; try again")
        return [_open_report(report) for summary in listed.projects for report in summary.open_reports]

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
        """Free inference on the node, for inputs that are already encoded (docs/models/data.md)."""
        request = api.InferRequest(project=self._process, round=round, inputs=inputs)
        return list(self._gateway.call(request, api.InferResponse).predictions)
