import { FORMULA } from '#shared/lesson/markup/formulas.ts'
import { useLoaded } from '../hooks/use-loaded.ts'
import './instructor-text.css'

/** Signs of code, several lines, emphasis, an escaped dollar, a link, a picture or a note. */
const MARKUP = /[`\n]|(?:^|\s)[*_]\S|\\\$|\][({]|\\note|<(?:!--|aside|div|span|img|br)/

/** Tests whether a short text needs rendering. Any other, such as "2*3*4", is shown as it is. */
export const hasMarkup = (text: string): boolean => MARKUP.test(text) || FORMULA.test(text)

/** Splits a plain question from one plain paragraph after it, such as the summary of a node's board. */
export function splitDetails(text: string): { lead: string; details: string | null } {
  const [, lead, details] = /^(.*\?)\n\n(.+)$/.exec(text) ?? []
  const isSplit = lead !== undefined && details !== undefined && !hasMarkup(`${lead} ${details}`)
  return isSplit ? { lead, details } : { lead: text, details: null }
}

/** Shows a short text that an instructor may have written. Only one with markup or maths loads the renderer. */
export function InstructorText({ text }: { text: string }) {
  const { lead, details } = splitDetails(text)
  const needsRenderer = hasMarkup(lead)
  const renderer = useLoaded(() => (needsRenderer ? import('./markdown.tsx') : undefined), [needsRenderer])
  if (details !== null)
    return (
      <>
        {lead} <span class="question-details">{details}</span>
      </>
    )
  return renderer === null ? <>{text}</> : <renderer.InlineMarkdown source={text} />
}
