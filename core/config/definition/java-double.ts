/** Formats a number like Java's `Double.toString`, with scientific notation below 10^-3 and from 10^7. */
export function formatJavaDouble(value: number): string {
  const magnitude = Math.abs(value);
  if (!Number.isFinite(value)) return String(value);
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  if (magnitude === 0 || (magnitude >= 1e-3 && magnitude < 1e7))
    return sign + withFraction(String(magnitude));
  const [digits = '', exponent = ''] = magnitude.toExponential().split('e');
  return `${sign}${withFraction(digits)}E${Number(exponent)}`;
}

function withFraction(digits: string): string {
  return digits.includes('.') ? digits : `${digits}.0`;
}
