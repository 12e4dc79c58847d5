import type { Client } from "./client.js";
import { AutonetError } from "./errors.js";
import { eventsOf } from "./gateway.js";
import type { Model, Prediction } from "./generated/autonet/v1/gateway_pb.js";
import type { ProcessId } from "./generated/autonet/v1/process_id_pb.js";
import {
  ProjectEvent_AttemptEndedSchema,
  ProjectEvent_CompletedSchema,
  type ProjectState_Founded,
  type RoundSummary,
} from "./generated/autonet/v1/project_pb.js";
import { toHex, withKind } from "./ids.js";
import { download, type DownloadedModel } from "./models.js";

/** A training project. Round 0 stands for its latest model. */
export class Project {
  readonly id: string;
  readonly #client: Client;
  readonly #process: ProcessId;

  constructor(client: Client, id: string) {
    this.id = withKind("project", id);
    this.#client = client;
    this.#process = client.gateway.parseProcess(this.id);
  }

  static all(client: Client): Promise<Project[]> {
    const kind = client.gateway.network.kinds.find(({ label }) => label === "project")?.number;
    return client.gateway.call(async (api) => {
      const projects: Project[] = [];
      for await (const { process } of api.listProcesses({ kinds: kind === undefined ? [] : [kind] })) {
        if (process && process.kind === kind) projects.push(new Project(client, toHex(process.hash)));
      }
      return projects;
    });
  }

  async state(): Promise<ProjectState_Founded> {
    const { project } = await this.#client.gateway.call((api) => api.getProject({ project: this.#process }));
    if (project?.variant.case !== "founded") {
      throw new AutonetError("NO_SUCH_PROCESS", `there is no ${this.id}; check the id`);
    }
    return project.variant.value;
  }

  /** Yields past and future attempts until the project completes. A failed attempt has an empty `model`. */
  async *rounds(signal?: AbortSignal): AsyncGenerator<RoundSummary, void> {
    await this.state(); // A mistyped id must fail instead of waiting.
    for await (const entry of this.#client.gateway.watch(this.id, 0n, signal)) {
      yield* eventsOf(entry, ProjectEvent_AttemptEndedSchema).map((event) => event.summary!);
      if (eventsOf(entry, ProjectEvent_CompletedSchema).length > 0) return;
    }
  }

  async models(): Promise<Model[]> {
    return (await this.#client.gateway.call((api) => api.listModels({ project: this.#process }))).models;
  }

  /** The round of the project's result so far; 0, the latest, if the gateway ranks no model. */
  async bestRound(): Promise<number> {
    return (await this.models()).find((model) => model.rank === 1)?.round ?? 0;
  }

  async downloadModel(round = 0): Promise<DownloadedModel> {
    const { model } = await this.#client.gateway.call((api) => api.getModel({ project: this.#process, round }));
    return download(this.#client, model!);
  }

  /** Free inference on the node, for inputs that are already encoded (docs/models/data.md). */
  async infer(inputs: { values?: number[]; codes?: number[] }[], round = 0): Promise<Prediction[]> {
    return (await this.#client.gateway.call((api) => api.infer({ project: this.#process, round, inputs }))).predictions;
  }
}
