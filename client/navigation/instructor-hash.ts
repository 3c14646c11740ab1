import { isClassCode } from '#shared/classroom/class-code.ts'

/** Parses `#CODE.SECRET` or `#CODE`. Returns null for anything else. */
export function parseInstructorHash(hash: string): { code: string; secret: string | null } | null {
  const [code = '', ...rest] = hash.replace(/^#/, '').split('.')
  const secret = rest.join('.')
  return isClassCode(code.toUpperCase()) ? { code: code.toUpperCase(), secret: secret === '' ? null : secret } : null
}
