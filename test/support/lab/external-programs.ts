import { expect } from 'vitest';
import type { NetworkSocket } from '#core/base/network.ts';
import type { Platform } from '#core/base/platform.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { identifyClients } from '#core/lab/clients/external/identify-clients.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { ReplayLab } from './replay-lab.ts';
import { SimLab } from './sim-lab.ts';

type Config = Readonly<Record<string, string>>;

/** Starts a lab on simulated time with the topic `pay`, for external programs whose clients all have the client.id `app`. */
export async function startProgramLab(brokerCount: BrokerCount = 1) {
  const sim = await SimLab.start(brokerCount);
  await sim.settle(sim.lab.createTopic('pay', 3));
  return attachPrograms(sim);
}

/** Prepares a lab for external programs, whose OS processes it then identifies. */
export function attachPrograms(sim: SimLab) {
  const driver = new ReplayLab(sim);
  const { calls } = driver;
  const { lab } = sim;
  const owners = new Map<number, number>();
  let lastOsPid = 0;
  driver.live = { subject: 'sandbox' };
  lab.scope.add(identifyClients(lab, async () => owners));
  const listCards = async (ref: SourceRef = {}) =>
    ((await calls['diagrams.system'](ref))?.clients ?? []).map(
      ({ id, role, status, isShared }) =>
        `${role} ${toProcessLabel(id)} ${status}${isShared ? ' shared' : ''}`,
    );
  return {
    driver,
    sim,
    lab,
    calls,
    listCards,
    expectCards: (...cards: string[]) => sim.waitFor(async () => expect(await listCards()).toEqual(cards)),
    /** Starts a simulated OS process. */
    launch() {
      const osPid = ++lastOsPid;
      return createProgram(driver, ({ localAddress }) =>
        owners.set(Number(localAddress.split(':')[1]), osPid),
      );
    },
  };
}

function createProgram({ sim }: ReplayLab, onConnect: (socket: NetworkSocket) => void) {
  const { network } = sim.lab.platform;
  const sockets: NetworkSocket[] = [];
  let isKilled = false;
  const platform: Platform = {
    ...sim.lab.platform,
    network: {
      listen: (...args) => network.listen(...args),
      async connect(...args) {
        if (isKilled) await new Promise(() => undefined);
        const socket = await network.connect(...args);
        sockets.push(socket);
        onConnect(socket);
        return socket;
      },
    },
  };
  const toOptions = (config: Config) => ({
    platform,
    config: { 'bootstrap.servers': sim.lab.cluster.bootstrap, 'client.id': 'app', ...config },
  });
  const dropConnections = () => {
    for (const socket of sockets.splice(0)) socket.destroy();
  };
  return {
    dropConnections,
    kill() {
      isKilled = true;
      dropConnections();
    },
    createProducer: (config: Config = {}) => new KafkaProducer(toOptions(config)),
    createConsumer: (config: Config = {}) =>
      new KafkaConsumer(toOptions({ 'group.id': 'billing', ...config })),
    /** Starts a producer that writes one record in a transaction. */
    async openTransaction(transactionalId = 'till', topic = 'pay') {
      const producer = new KafkaProducer(toOptions({ 'transactional.id': transactionalId }));
      await sim.settle(producer.initTransactions());
      producer.beginTransaction();
      await sim.settle(producer.send({ topic, partition: 0, value: 'v' }));
      return producer;
    },
  };
}
