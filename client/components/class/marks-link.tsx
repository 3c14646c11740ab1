import { pathTo } from '../../link/page/paths.ts'
import { heldClass } from '../../link/storage/held-classes.ts'
import { texts } from '../../texts/host.ts'

/** Returns the URL of the grading page. The key goes in the fragment unless this browser has saved it. */
export const marksPath = (code: string, secret: string): string =>
  pathTo(`/marks?class=${code}${heldClass(code) === undefined ? `#${secret}` : ''}`)

/** Links to a class's submissions. Opens a new tab, because the instructor view keeps running and may be projected. */
export function MarksLink({ code, secret, kind }: { code: string; secret: string; kind?: string }) {
  return (
    <a class={kind} href={marksPath(code, secret)} target="_blank" rel="noreferrer">
      {texts.bar.marks}
    </a>
  )
}
