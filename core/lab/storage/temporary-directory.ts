/** An empty directory for the data of a temporary lab. */
export interface TemporaryDirectory {
  readonly path: string;
  /** Deletes the directory and its contents. Idempotent. */
  remove(): void;
}
