import type { NameError } from '#shared/classroom/names.ts'
import { language } from './language.ts'

/** Error text that must be available without the network, so both languages are bundled. */
const english = {
  /** For a code that this version does not know, or whose text could not be loaded. */
  unknown: (code: string): string => `The server reported a problem (${code}).`,
  name: (error: NameError): string =>
    'max' in error ? `A name has at most ${error.max} characters.` : 'A name needs at least one letter.',
}

const spanish: typeof english = {
  unknown: code => `El servidor informó de un problema (${code}).`,
  name: error =>
    'max' in error ? `Un nombre tiene como máximo ${error.max} caracteres.` : 'Un nombre necesita al menos una letra.',
}

export const texts = language === 'en' ? english : spanish
