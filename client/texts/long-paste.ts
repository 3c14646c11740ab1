import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the notice about a paste that did not fit its field. */
export const english = {
  leftOut: (count: number, max: number): string =>
    `The field holds ${max} characters. ${count === 1 ? '1 character was' : `${count} characters were`} left out:`,
  rest: 'The text that was left out',
  close: 'OK',
}

export const texts: Translation<typeof english> =
  language === 'en' ? english : (await import('./es/long-paste.ts')).texts
