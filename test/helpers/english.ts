// Heuristics that detect incomplete or unfaithful translations.

/** Common English words that do not exist in Spanish. */
const ENGLISH_WORDS =
  /(?<!\p{L})(?:and|or|the|of|its|it|with|only|from|is|are|was|were|at|by|for|more|must|some|all|any|none|nobody|not|to|in|on|that|this|there|has|had|long|an|be|name|list|value|object|missing|another|message|messages|node|nodes|term|clock|client|steps)(?!\p{L})/iu

/** Returns the first English word, or null. Ignores quoted text, which is interpolated. */
export const findEnglishWord = (text: string): string | null =>
  ENGLISH_WORDS.exec(text.replace(/"[^"]*"/g, ''))?.[0] ?? null

/** Returns the distinct node ids and numbers in a sentence, sorted. Treats a decimal comma as a point. */
export const extractInterpolatedValues = (text: string): string[] =>
  [...new Set(text.replace(/(\d),(\d)/g, '$1.$2').match(/\b[B-H]\b|\d+(?:\.\d+)?/g) ?? [])].toSorted()
