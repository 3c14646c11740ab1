import { pathTo } from '../../link/page/paths.ts'
import { heldClass } from '../../link/storage/held-classes.ts'
import { texts } from '../../texts/host.ts'

/** The address of the marks. A browser that does not hold the key takes it along behind the `#`. */
export const marksPath = (code: string, secret: string): string =>
  pathTo(`/marks?class=${code}${heldClass(code) === undefined ? `#${secret}` : ''}`)

/** Leads to what a class has handed in. In a tab of its own: a cockpit goes on, and may stand on the wall. */
export function MarksLink({ code, secret, kind }: { code: string; secret: string; kind?: string }) {
  return (
    <a class={kind} href={marksPath(code, secret)} target="_blank" rel="noreferrer">
      {texts.bar.marks}
    </a>
  )
}
