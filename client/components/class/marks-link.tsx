import { pathTo } from '../../link/page/paths.ts'
import { heldClass } from '../../link/storage/held-classes.ts'
import { texts } from '../../texts/host.ts'

/**
 * Leads to what a class has handed in. In a tab of its own: a cockpit goes on, and may stand on the wall. A browser
 * that does not hold the key takes it along behind the `#`.
 */
export function MarksLink({ code, secret, kind }: { code: string; secret: string; kind?: string }) {
  const key = heldClass(code) === undefined ? `#${secret}` : ''
  return (
    <a class={kind} href={pathTo(`/marks?class=${code}${key}`)} target="_blank" rel="noreferrer">
      {texts.bar.marks}
    </a>
  )
}
