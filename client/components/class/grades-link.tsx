import { pathTo } from '../../link/page/paths.ts'
import { findSavedClass } from '../../link/storage/saved-classes.ts'
import { texts } from '#text/instructor'

/**
 * Returns the URL of the grading page. The instructor key (`secret`) goes in the URL fragment unless this browser has
 * saved it.
 */
export const gradesPath = (code: string, secret: string, tab?: string): string =>
  pathTo(
    `/grades?class=${code}${tab === undefined ? '' : `&tab=${tab}`}${findSavedClass(code)?.secret === secret ? '' : `#${secret}`}`,
  )

/** Links to a class's submissions. Opens a new tab, because the instructor view keeps running and may be projected. */
export function GradesLink({ code, secret, kind: className }: { code: string; secret: string; kind?: string }) {
  return (
    <a class={className} href={gradesPath(code, secret)} target="_blank" rel="noreferrer">
      {texts.bar.grades}
    </a>
  )
}
