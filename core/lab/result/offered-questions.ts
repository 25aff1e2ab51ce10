/** The questions that What if offers for an experiment, and the wording of any question. */
import type { Experiment, SettingChange } from '#core/lab-api/experiment/experiment.ts';
import { type ExperimentClient, listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import type { ChangeList } from '#core/lab-api/experiment/experiment-contract.ts';
import { countPartitions, listTransactions } from '#core/lab-api/experiment/experiment-parts.ts';
import type { TitledQuestion, WhatIf } from '#core/lab-api/experiment/what-if.ts';
import { classifyGuarantee, getAcks } from '#core/lab-api/guarantee.ts';
import type { TextParams } from '#core/lab-api/texts/experiment/experiment-text.ts';
import { describeChanges, shorten } from './describe-findings.ts';
import { formatResultText as format, inBoth, type ResultTextKey } from './result-text.ts';

const IN_FLIGHT = 'max.in.flight.requests.per.connection';
/** The largest topic whose partitions a question doubles. */
const DOUBLED_PARTITIONS_MAX = 50;

function offer(
  key: ResultTextKey,
  params: TextParams,
  question: Pick<WhatIf, 'topic'> & Partial<WhatIf>,
): TitledQuestion {
  return {
    question: { settings: [], ...question },
    title: inBoth((language) => format(language, key, params)),
  };
}

/** Returns the questions that can apply to a part of an experiment. A client may still reject the settings of one. */
export function listOffered(experiment: Experiment, topic: string): readonly TitledQuestion[] {
  const { steps, transactionVersion: version } = experiment;
  const rows = steps.flatMap(({ outcome }) => outcome.records);
  const all = listClients(steps);
  const clients = all.filter((each) => all.findLast(({ process }) => process === each.process) === each);
  const writers = clients.filter(({ process }) => rows.some((row) => row.process === process));
  const topics = [...new Set(rows.map((row) => row.topic))];
  const transactional = writers.find(({ settings }) => settings.transactionalId !== null);
  const other = version === 2 ? 1 : 2;
  const readers = clients.filter(({ settings }) => topics.includes(settings.consumer?.topic ?? ''));
  return [
    offer('question.own', {}, { topic }),
    ...(topics.length > 0 ? clients : []).flatMap((client) => offerOwnId(client, clients)),
    ...[...Map.groupBy(readers, ({ settings }) => settings.consumer?.groupId).values()].flatMap(
      offerIsolation,
    ),
    ...writers.flatMap((client) => offerPlainSettings(client, experiment)),
    ...(transactional
      ? [
          offer(
            'question.version',
            { version: other },
            { topic: transactional.settings.topic, transactionVersion: other },
          ),
        ]
      : []),
    ...writers.flatMap(({ process, settings }) =>
      listTransactions(steps, process).length > 0
        ? titleKill(experiment, { topic: settings.topic, settings: [], kill: { process, transaction: 0 } })
        : [],
    ),
    ...topics.flatMap((name) => {
      const count = 2 * countPartitions(experiment, name);
      return count > 2 * DOUBLED_PARTITIONS_MAX
        ? []
        : offer(
            'question.partitions',
            { topic: shorten(name), count },
            { topic: name, partitions: { topic: name, count } },
          );
    }),
  ];
}

function offerOwnId({ process, index, settings }: ExperimentClient, clients: readonly ExperimentClient[]) {
  const { transactionalId: id, topic } = settings;
  if (id === null || !clients.some((each) => each.index < index && each.settings.transactionalId === id))
    return [];
  const change = { process, key: 'transactional.id', value: `${id}-${process.toLowerCase()}` };
  return offer('question.ownId', { process }, { topic, settings: [change] });
}

function offerIsolation(members: readonly ExperimentClient[]) {
  const { consumer } = members[0]?.settings ?? {};
  if (consumer === undefined) return [];
  const value = consumer.isolation === 'read_committed' ? 'read_uncommitted' : 'read_committed';
  const settings = members.map(({ process }) => ({ process, key: 'isolation.level', value }));
  return offer(
    'question.isolation',
    { group: shorten(consumer.groupId), value },
    { topic: consumer.topic, settings },
  );
}

function offerPlainSettings({ process, settings }: ExperimentClient, { brokerCount }: Experiment) {
  const { transactionalId, consumer, config, topic } = settings;
  if (transactionalId !== null || consumer) return [];
  const ask = (key: ResultTextKey, params: TextParams, values: Record<string, SettingChange['value']>) =>
    offer(
      key,
      { process, ...params },
      {
        topic,
        settings: Object.entries(values).map(([name, value]) => ({ process, key: name, value })),
      },
    );
  const isOn = classifyGuarantee(settings) === 'idempotent';
  const acks = getAcks(settings);
  const otherAcks = acks === 'all' ? '1' : 'all';
  const off = { 'enable.idempotence': 'false' };
  // Idempotence has requirements of its own.
  const on = {
    'enable.idempotence': 'true',
    ...(acks !== 'all' && { acks: 'all' }),
    ...(config['retries'] === '0' && { retries: null }),
    ...(Number(config[IN_FLIGHT]) > 5 && { [IN_FLIGHT]: '5' }),
  };
  return [
    ask('question.idempotence', { isOn: !isOn }, isOn ? off : on),
    config[IN_FLIGHT] === '1' ? [] : ask('question.inFlight', {}, { [IN_FLIGHT]: '1' }),
    // A single broker's acks=1 is its acks=all.
    brokerCount > 1 || acks === '0'
      ? ask('question.acks', { acks: otherAcks }, { acks: otherAcks, ...(isOn && off) })
      : [],
  ].flat();
}

function titleKill({ steps }: Experiment, question: WhatIf): TitledQuestion {
  const { process = '', transaction = 0 } = question.kill ?? {};
  const { settings } = listClients(steps).find((each) => each.process === process) ?? {};
  const params = { process, ordinal: transaction + 1, isPlain: settings?.transactionalId === null };
  return offer('question.kill', params, question);
}

/** Returns the wording of a question that the user has put together. */
export function titleQuestion(
  experiment: Experiment,
  question: WhatIf,
  changes: ChangeList | undefined,
): TitledQuestion {
  if (question.kill) return titleKill(experiment, question);
  const title = inBoth((language) =>
    changes
      ? format(language, 'question.other', { change: describeChanges(changes, language).name })
      : format(language, 'question.own'),
  );
  return { question, title };
}
