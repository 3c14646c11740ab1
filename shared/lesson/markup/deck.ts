import { SLIDE_TITLE_LENGTH_MAX } from '../../classroom/lesson/slides.ts'
import type { TextSlide } from '../../classroom/lesson/slides.ts'
import { withoutHiddenSlides } from './hidden-slides.ts'
import { scanMarkup, trimLines } from './syntax.ts'

/** YAML between two separators, at the very start. */
const FRONT_MATTER = /^\s*---[ \t]*\n\s*[a-z_][\w-]*:.*\n(?:(?:[\w-]+:.*|[ \t].*)?\n)*---[ \t]*(?:\n|$)/
/** The properties with which a remark.js slide may begin. */
const PROPERTIES = /^(?:(?:name|class|layout|template|count|exclude|background-\w+):.*(?:\n|$))+/
const HEADING = /^#{1,6}[ \t]+(.*)/

export interface Deck {
  /** At least one. Only the last may be empty: its author has just typed the separator, or all are hidden. */
  slides: TextSlide[]
  /** Whether front matter, directives or styles were left out. */
  hadSettings: boolean
  /** The number of slides that were left out because their author hid them. */
  hiddenCount: number
}

/**
 * Splits a slide at its lines of `---`, and leaves out hidden slides. Returns null if that changes nothing. Notes stay
 * with their slide.
 */
export function splitDeck(slide: TextSlide): Deck | null {
  const { title, markdown, hiddenCount } = withoutHiddenSlides(slide)
  // A slide that follows a hidden first one may look like front matter, so test the original text.
  const hasFrontMatter = FRONT_MATTER.test(slide.markdown)
  const pieces = scanMarkup(hasFrontMatter ? markdown.replace(FRONT_MATTER, '') : markdown)
  const parts = ['']
  for (const { kind, source } of pieces) {
    if (kind === 'separator') parts.push('')
    else if (kind !== 'setting') parts[parts.length - 1] += source
  }
  if (parts.length === 1 && !hasFrontMatter && hiddenCount === 0) return null
  const texts = parts.map(trimLines)
  const slides = texts
    .map(text => trimLines(text.replace(PROPERTIES, '')))
    .filter((text, index) => text !== '' || index === texts.length - 1)
    .map((text, index) => toSlide(index === 0 ? title : '', text))
  const hasProperties = texts.some(text => PROPERTIES.test(text))
  const hadSettings = hasFrontMatter || hasProperties || pieces.some(({ kind }) => kind === 'setting')
  return { slides, hadSettings, hiddenCount }
}

/** A slide without a title takes the heading with which it begins. */
function toSlide(title: string, markdown: string): TextSlide {
  // A comment may begin in the heading's line and end below it, and must stay whole.
  const [line, heading = ''] = HEADING.exec(scanMarkup(markdown)[0]?.source ?? '') ?? []
  if (title !== '' || line === undefined || heading.length > SLIDE_TITLE_LENGTH_MAX)
    return { kind: 'text', title, markdown }
  return { kind: 'text', title: heading.trim(), markdown: trimLines(markdown.slice(line.length)) }
}
