import { language, languageOf } from '../texts/language.ts'
import type { Language } from '../texts/language.ts'

/**
 * The locale of the reader's spreadsheet, as well as a page can tell: the first of the browser's that leads to the
 * page's language, else that language. So a Mexican gets points, and a German who reads English gets commas.
 */
export function spreadsheetLocale(spoken: Language = language, wishes = navigator.languages): string {
  // Language and region alone: some browsers hand on their system's `en-US@posix`, which `Intl` refuses.
  const tags = wishes.flatMap(wish => /^[a-z]{2,3}(?:-[a-z]{2}|-\d{3})?\b/i.exec(wish) ?? [])
  return tags.find(tag => languageOf([tag, spoken]) === spoken) ?? spoken
}
