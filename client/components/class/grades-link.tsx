import { pathTo } from '../../navigation/paths.ts'
import { findSavedClass } from '../../storage/saved-classes.ts'
import { texts } from '#text/instructor'
import { NewTabLink } from '../controls.tsx'

/**
 * Returns the URL of the grading page. The instructor key (`secret`) goes in the URL fragment unless this browser has
 * saved it. `exercise` selects one in the tab `homework`, or with `new` the form that sets one.
 */
export function gradesPath(code: string, secret: string, tab?: string, exercise?: string): string {
  const query = new URLSearchParams({ class: code, ...(tab && { tab }), ...(exercise && { exercise }) }).toString()
  return pathTo(`/grades?${query}${findSavedClass(code)?.secret === secret ? '' : `#${secret}`}`)
}

/** Links to a class's submissions. Opens a new tab, because the instructor view keeps running and may be projected. */
export function GradesLink({ code, secret }: { code: string; secret: string }) {
  return <NewTabLink href={gradesPath(code, secret)}>{texts.bar.grades}</NewTabLink>
}
