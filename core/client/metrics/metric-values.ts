/** Metric values keyed by the Java client's metric name, such as `record-send-total`. */
export type MetricValues = { readonly [name: string]: number };
