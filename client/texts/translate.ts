/** Translations keyed by the server's English sentence. `{0}` and `{1}` are placeholders. */
export type TranslationTable = { readonly [text: string]: string }

/** Converts a template to a regular expression that captures the values of its placeholders. */
function templateToRegExp(template: string): RegExp {
  return new RegExp(
    `^${template
      .split(/\{\d\}/)
      .map(part => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
      .join('(.+?)')}$`,
    'u',
  )
}

/**
 * Returns a function that translates the server's sentences. An exact match wins, then the first matching template.
 * Unknown text is returned unchanged.
 */
export function createTranslator(sentences: TranslationTable): (text: string) => string {
  const patterns = Object.entries(sentences)
    .filter(([template]) => template.includes('{'))
    .map(([template, translation]) => ({ template: templateToRegExp(template), translation }))
  return text => {
    const translation = Object.hasOwn(sentences, text) ? sentences[text] : undefined
    if (translation !== undefined) return translation
    for (const entry of patterns) {
      const match = entry.template.exec(text)
      if (match !== null)
        return entry.translation.replace(/\{(\d)\}/g, (_all, index: string) => match[Number(index) + 1] ?? '')
    }
    return text
  }
}
