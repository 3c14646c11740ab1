// Finds the slides that their author has hidden, such as solutions. Each tool has its own marker:
//
//   remark      `exclude: true`, among the properties with which a slide or a pause (`--`) begins, or in a comment
//   reveal.js   `data-visibility="hidden"`, in a `.slide:` comment or on a `section`. Quarto puts it after the heading.
//   Marp        None of its own. Authors use a class `hidden`, a directive `hide`, or a scoped style.
//   Slidev      `hide: true` or `disabled: true`, in a block of properties before the slide

import type { TextSlide } from '../../classroom/session/slides.ts'
import { scanMarkup, textOfComment } from './syntax.ts'
import type { Piece } from './syntax.ts'

/** Also matches a pause, and the separators that `scanMarkup` ignores: indented, or after an unclosed fence. */
const DIVIDER = /^([ \t]*-{2,}[ \t]*)$/m
const PROPERTY = /^[\w-]+:/
const HIDING_PROPERTY =
  /^_?(?:(?:exclude|hide|hidden|skip|disabled):\s*["']?true\b|class:.*(?<![\w-])(?:hidden|hide)(?![\w-]))/i
const HIDES_NEXT_SLIDE = /^(?:hide|disabled):\s*true$/
/** The places in which a slide's attributes are written. */
const ATTRIBUTES = /^<!--\s*\.slide\b[^]*|^[ \t]*<section\b[^<>]*|^#[^{\n]*\{.*/gim
const HIDING_ATTRIBUTE = /\bvisibility\s*=\s*["']?hidden\b/i
const HIDING_STYLE = /^<style scoped\b(?:[^]*?[>}])\s*section\s*\{[^{}]*(?:display:\s*none|visibility:\s*hidden)/i

/** A slide, or its continuation after a pause. `divider` is the line before it. */
interface Section {
  divider: string
  pieces: Piece[]
}

function splitSections(markdown: string): Section[] {
  const sections: Section[] = [{ divider: '', pieces: [] }]
  for (const { kind, source } of scanMarkup(markdown)) {
    const parts = kind === 'text' || kind === 'separator' ? source.split(DIVIDER) : [source]
    for (const [index, part] of parts.entries()) {
      if (index % 2 === 1) sections.push({ divider: part, pieces: [] })
      else sections.at(-1)?.pieces.push({ kind, source: part })
    }
  }
  return sections
}

const sourceOf = (pieces: readonly Piece[]): string => pieces.map(({ source }) => source).join('')
const linesOf = (text: string): string[] => text.split('\n').flatMap(line => line.trim() || [])
const isAnnotation = ({ kind }: Piece): boolean => kind === 'comment' || kind === 'setting'

function hasMarker({ pieces }: Section): boolean {
  const lines = linesOf(sourceOf(pieces.filter(piece => !isAnnotation(piece))))
  const contentIndex = lines.findIndex(line => !PROPERTY.test(line))
  const properties = contentIndex < 0 ? lines : lines.slice(0, contentIndex)
  const directives = pieces.filter(isAnnotation).flatMap(({ source }) => linesOf(textOfComment(source)))
  const attributes = pieces.flatMap(({ kind, source }) => (kind === 'code' ? [] : (source.match(ATTRIBUTES) ?? [])))
  return (
    [...properties, ...directives].some(line => HIDING_PROPERTY.test(line)) ||
    attributes.some(text => HIDING_ATTRIBUTE.test(text)) ||
    pieces.some(({ source }) => HIDING_STYLE.test(source))
  )
}

function hidesNextSlide({ pieces }: Section): boolean {
  const lines = linesOf(sourceOf(pieces))
  return lines.every(line => PROPERTY.test(line)) && lines.some(line => HIDES_NEXT_SLIDE.test(line))
}

/**
 * Removes the hidden slides, with their notes, from a text of one or more slides. The title goes with the first slide,
 * and a pause with its slide. `hiddenCount` is the number of removed slides, and of pauses that were hidden alone.
 */
export function withoutHiddenSlides(slide: TextSlide): Pick<TextSlide, 'title' | 'markdown'> & { hiddenCount: number } {
  const result = { title: slide.title, markdown: '', hiddenCount: 0 }
  let isSlideHidden = false
  let isNextHidden = false
  for (const section of splitSections(slide.markdown)) {
    const isPause = section.divider.trim() === '--'
    const isInherited: boolean = isPause ? isSlideHidden : isNextHidden
    const isHidden: boolean = isInherited || hasMarker(section)
    if (!isHidden) result.markdown += section.divider + sourceOf(section.pieces)
    else if (!isInherited) result.hiddenCount++
    if (isHidden && section.divider === '') result.title = ''
    if (!isPause) isSlideHidden = isHidden
    isNextHidden = hidesNextSlide(section)
  }
  return result
}
