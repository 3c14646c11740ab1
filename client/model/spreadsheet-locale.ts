import { browserLocales, language, pickLanguage } from '../boot/language.ts'

/**
 * Guesses the locale of the user's spreadsheet. It is the browser's first locale, skipping those of Netsplit's other
 * languages, or else the page's language. A Mexican user gets decimal points, and a German user who reads English gets
 * decimal commas.
 */
export function spreadsheetLocale(
  pageLanguage: string = language,
  preferred: readonly string[] = browserLocales(),
): string {
  // Keep only language and region: some browsers pass on a system locale such as `en-US@posix`, which `Intl` rejects.
  const tags = preferred.flatMap(preference => /^[a-z]{2,3}(?:-[a-z]{2}|-\d{3})?\b/i.exec(preference) ?? [])
  return tags.find(tag => pickLanguage([tag, pageLanguage]) === pageLanguage) ?? pageLanguage
}
