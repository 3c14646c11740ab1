/** Translations keyed by the server's English sentence. `{0}` and `{1}` are placeholders. */
export type Sayings = { readonly [text: string]: string }

/** Converts a template to a regular expression that captures the values of its placeholders. */
function pattern(known: string): RegExp {
  return new RegExp(
    `^${known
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
export function createTranslator(sentences: Sayings): (text: string) => string {
  const patterns = Object.entries(sentences)
    .filter(([known]) => known.includes('{'))
    .map(([known, own]) => ({ known: pattern(known), own }))
  return text => {
    const own = Object.hasOwn(sentences, text) ? sentences[text] : undefined
    if (own !== undefined) return own
    for (const one of patterns) {
      const found = one.known.exec(text)
      if (found !== null) return one.own.replace(/\{(\d)\}/g, (_all, at: string) => found[Number(at) + 1] ?? '')
    }
    return text
  }
}
