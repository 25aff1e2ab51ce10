import { expect, it } from 'vitest';
import { parseJaasOptions } from '#core/config/validation/jaas.ts';
import {
  createForm,
  fromSaved,
  isComplete,
  toConnectInput,
  toSaved,
} from '../../../../../renderer/features/sources/remote/connection-form.ts';

const password = 'hunter2 "\\n;$&비밀';
const secrets = { password, trustStorePassword: 'hunter2', keyStorePassword: 'hunter2', text: 'a=hunter2' };
const form = { ...createForm(), bootstrap: 'kafka:9093', protocol: 'SASL_SSL', username: 'alice', secrets };

it('escapes the password in the JAAS configuration', () => {
  const jaas = toConnectInput(form).properties['sasl.jaas.config'] ?? '';
  expect(parseJaasOptions(jaas)?.get('password')).toBe(password);
});

it('sends only the fields of the chosen mode and protocol', () => {
  expect(JSON.stringify(toConnectInput({ ...form, protocol: 'PLAINTEXT' }))).not.toContain('hunter2');
  expect(toConnectInput({ ...form, mode: 'file', bootstrap: '', path: '"C:\\a b"' })).toEqual({
    properties: {},
    path: 'C:\\a b',
  });
});

it('saves secrets only through the keychain', async () => {
  const reverse = async (text: string) => [...text].reverse().join('');
  const keychain = { encrypt: reverse, decrypt: reverse };
  const saved = await toSaved(form, keychain);
  expect(JSON.stringify(saved)).not.toContain('hunter2');
  expect(await fromSaved(saved, keychain)).toEqual(form);

  for (const unavailable of [undefined, { encrypt: async () => null, decrypt: async () => null }]) {
    expect(await toSaved(form, unavailable)).toEqual({ ...saved, encryptedSecrets: null });
    expect(isComplete(await fromSaved(saved, unavailable))).toBe(false);
  }
});
