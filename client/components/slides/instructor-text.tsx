import { FORMULA } from '#shared/lesson/markup/formulas.ts'
import { useLoaded } from '../hooks/use-loaded.ts'

/** Signs of code, several lines, emphasis, an escaped dollar, a link, a picture or a comment. */
const MARKUP = /[`\n]|(?:^|\s)[*_]\S|\\\$|\]\(|<(?:!--|aside|img|br)/

/** Shows a short text that an instructor may have written. Only one with markup or maths loads the renderer. */
export function InstructorText({ text }: { text: string }) {
  const hasMarkup = MARKUP.test(text) || FORMULA.test(text)
  const renderer = useLoaded(() => (hasMarkup ? import('./markdown.tsx') : undefined), [hasMarkup])
  return renderer === null ? <>{text}</> : <renderer.InlineMarkdown source={text} />
}
