import type { BrokerUnderTest, Transcript } from '../../support/protocol/broker-under-test.ts';

/** A sequence of requests whose responses are compared with a recording from Apache Kafka. */
export interface WireScenario {
  readonly title: string;
  /** Settings that the broker is started with. */
  readonly config?: { readonly [key: string]: string };
  /** Another scenario's recording to compare with, if Kafka's responses to this one are not deterministic. */
  readonly fixtureName?: string;
  readonly run: (
    subject: BrokerUnderTest,
    transcript: Transcript,
    transactionVersion: 1 | 2,
  ) => Promise<void>;
}
