import type { Level } from '#shared/sim/model/types.ts'
import { texts } from '#text/instructor'
import { Button } from '../controls.tsx'
import { Notice } from '../notice.tsx'

/**
 * Says how a round, lesson or homework differs from its stage, if it was stored when instructors could still choose a
 * help level. Renders nothing at L2, the level of all guided and unguided stages, and at L3, which L2 replaces.
 */
export function StoredLevelNotice({ level, onReset }: { level: Level | undefined; onReset?: () => void }) {
  if (level === undefined || level === 'L2' || level === 'L3') return null
  return (
    <Notice kind="info" action={onReset && <Button onClick={onReset}>{texts.storedLevel.reset}</Button>}>
      {texts.storedLevel[level]}
    </Notice>
  )
}
