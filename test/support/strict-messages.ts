/** Makes a message throw if a parameter is missing. A test of untrusted input can switch that off for itself. */
import { beforeEach } from 'vitest';
import { messageOptions } from '#core/base/format-message.ts';

beforeEach(() => {
  messageOptions.isStrict = true;
});
