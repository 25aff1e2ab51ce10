import { onTestFinished, vi } from 'vitest';
import { CATALOGUE } from '#core/course/scenarios/catalogue.ts';
import { describeInstallation } from '#core/host/installation.ts';
import type { MarkerCause } from '#core/inspect/views/log-views.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { Lab } from '#core/lab/lab.ts';
import { WorkerLauncher } from '#core/lab/player/simulation/worker-launcher.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { createTestDirectory, removeRecursively } from '../system/files.ts';
import { getClusterPartition } from './embedded-broker.ts';
import { createProducerSettings } from './running-lab.ts';
import { THIS_PROCESS } from './this-process.ts';

/** A restartable lab whose producers run inside the test process. It is stopped and deleted when the test ends. */
export class SandboxLab {
  readonly lab: Lab;
  readonly calls: LabHandlers;

  static start(
    transactionVersion: TransactionVersion = 2,
    brokerConfig: Record<string, string> = {},
  ): Promise<SandboxLab> {
    const directory = createTestDirectory({ prefersMemory: true });
    onTestFinished(() => removeRecursively(directory));
    return SandboxLab.#open(directory, transactionVersion, brokerConfig);
  }

  static async #open(
    directory: string,
    transactionVersion: TransactionVersion,
    brokerConfig: Record<string, string> = {},
  ): Promise<SandboxLab> {
    const platform = createNodePlatform();
    const lab = await Lab.start({
      platform,
      launcher: new WorkerLauncher(platform, THIS_PROCESS),
      scenarios: CATALOGUE,
      createClusterDirectory: () => {
        throw new Error('Temporary clusters are not supported.');
      },
      installation: describeInstallation(),
      directory,
      brokerConfig,
      port: 0,
      transactionVersion,
    });
    onTestFinished(() => lab.stop());
    return new SandboxLab(lab);
  }

  private constructor(lab: Lab) {
    this.lab = lab;
    this.calls = createLabHandlers(lab);
  }

  /** Stops this lab and starts another on the same data directory. */
  async restart(): Promise<SandboxLab> {
    await this.lab.stop();
    return SandboxLab.#open(this.lab.directory, this.lab.cluster.metadata.transactionVersion());
  }

  /** Starts a producer and leaves a transaction with one record open. Creates the topic if necessary. */
  async openTransaction(workspace: Workspace, topic: string, transactionalId: string): Promise<LabProcess> {
    if (!this.lab.topicNames().includes(topic)) await this.lab.createTopic(topic, 1);
    const { process, ready } = await this.lab.processes.start(
      createProducerSettings({ topic, transactionalId }),
      {
        workspace,
      },
    );
    await ready;
    await this.beginAndSend(process);
    return process;
  }

  async beginAndSend(process: LabProcess): Promise<void> {
    await process.command({ kind: 'begin' });
    await process.command({ kind: 'send', count: 1, records: null });
  }

  /** Returns the causes of the markers in partition 0 once there are at least `count`. */
  waitForMarkerCauses(topic: string, count: number): Promise<readonly (MarkerCause | null)[]> {
    return vi.waitUntil(async () => {
      const { batches } = await this.lab.lanes.read(getClusterPartition(this.lab, topic, 0), 100);
      const causes = batches.flatMap(({ marker }) => (marker === null ? [] : [marker.cause]));
      return causes.length >= count && causes;
    }, 30_000);
  }
}
