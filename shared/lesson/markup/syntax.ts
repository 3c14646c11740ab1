// The syntax that Marp, remark and reveal.js add to Markdown: notes, settings and slide separators. A Markdown parser
// knows none of it, and could not give back the source without it.

/** A stretch of an instructor's text. The pieces of a text add up to all of it. */
export interface Piece {
  kind: 'text' | 'code' | 'comment' | 'setting' | 'notesMarker' | 'separator'
  source: string
}

/** What may precede a code fence: indentation, and the markers of quotes and lists. */
const FENCE_PREFIX = /^[ \t>]*(?:(?:[-*+]|\d+[.)]) +)?/.source

/** The earliest match wins, so nothing has a meaning inside code or a comment. */
const PATTERNS = {
  code: `${FENCE_PREFIX}${/(?<fence>`{3,}(?!.*`)|~{3,}(?!~)).*\n[^]*?^[ \t>]*\k<fence>[`~]*[ \t]*$/.source}`,
  unclosedFence: `${FENCE_PREFIX}${/(?:`{3}(?!`*[^`\n]+`)|~{3})/.source}`,
  codeSpan: /(?<![`\\])(?<ticks>`+)[^`\n].*?(?<!`)\k<ticks>(?!`)/.source,
  // A comment that was cut off reaches to the end.
  comment: /<!--[^]*?(?:-->|(?![^]))|<aside\b[^>]*\bnotes\b[^]*?(?:<\/aside>|(?![^]))|^\[(?:\/\/|comment)\]:.*/.source,
  setting: /<style\b[^]*?<\/style>/.source,
  // Not on the first line, so that an explanation may begin with "Note:" and an option may be "???".
  notesMarker: /(?<=\n)[ \t]*(?:\?{3}(?!\S)|notes?:)/.source,
  separator: /^-{3,}[ \t]*$/.source,
}
const ANY_PATTERN = new RegExp(
  Object.entries(PATTERNS)
    .map(([name, pattern]) => `(?<${name}>${pattern})`)
    .join('|'),
  'gim',
)
const MATCHED_KINDS = ['code', 'comment', 'setting', 'notesMarker', 'separator'] as const

/** One of Marp's directives, or of reveal.js's attributes. Both are written as comments. */
const DIRECTIVE =
  /^(?:_?(?:marp|theme|style|size|math|lang|paginate|header|footer|class|color|background\w*|transition|headingDivider):|\.(?:slide|element):|fit$)/

/** Returns the text of a comment without its delimiters. */
export const textOfComment = (comment: string): string =>
  comment.replace(/^<!--|-->$|^<aside[^>]*>|<\/aside>$|^\[.*?\]: *(?:#|<>)?/gi, '').trim()

const isDirective = (comment: string): boolean =>
  textOfComment(comment)
    .split('\n')
    .every(line => DIRECTIVE.test(line.trim()))

/** Divides a text into pieces. After a fence that is never closed, notes still count but separators do not. */
export function scanMarkup(source: string): Piece[] {
  const pieces: Piece[] = []
  let end = 0
  let isFenceOpen = false
  for (const { 0: matched, index, groups = {} } of source.matchAll(ANY_PATTERN)) {
    isFenceOpen ||= groups['unclosedFence'] !== undefined
    const kind = MATCHED_KINDS.find(name => groups[name] !== undefined)
    if (kind === undefined || (kind === 'separator' && isFenceOpen)) continue
    pieces.push(
      { kind: 'text', source: source.slice(end, index) },
      { kind: kind === 'comment' && isDirective(matched) ? 'setting' : kind, source: matched },
    )
    end = index + matched.length
  }
  return [...pieces, { kind: 'text', source: source.slice(end) }]
}

/** Removes the blank lines around a text. The first line stays indented, because it may be code. */
export const trimLines = (text: string): string => text.replace(/^\s*\n/, '').trimEnd()
