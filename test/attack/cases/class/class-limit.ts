import { inBatches } from '../../../helpers/in-batches.ts'
import { joinAt } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { openClassFrom } from '../../open-class-from.ts'

/** More classes than a server holds, from several addresses, each within its five-minute limit. */
const NETWORKS = 5
const CLASSES = 55

export const classLimit: Attack = {
  description: 'somebody opens more classes than a server holds',
  async run({ startServer }) {
    // Use a separate server, because this evicts classes.
    const { url } = await startServer()
    const prepared = await openClassFrom(url, '127.0.0.90')
    assertBlocked(prepared !== null, 'the first class was refused')
    for (let network = 1; network <= NETWORKS; network++)
      await inBatches(CLASSES, () => openClassFrom(url, `127.0.0.${network}`))
    const late = await openClassFrom(url, '127.0.0.91')
    assertBlocked(late !== null, 'a teacher could open none')
    const instructor = await joinAt(url, prepared.code, { role: 'instructor', secret: prepared.secret })
    assertBlocked(instructor.closed === null, 'a class that a teacher had prepared was gone')
    return `${NETWORKS * CLASSES} were opened; a teacher opened one more, and another found the class of the evening before`
  },
}
