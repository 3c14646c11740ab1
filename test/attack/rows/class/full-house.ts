import { joinAt } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { openFrom } from '../../open-from.ts'

/** More than a server holds, from a few networks: each may open so many in five minutes. */
const NETWORKS = 5
const CLASSES = 55

export const fullHouse: Attack = {
  tried: 'somebody opens more classes than a server holds',
  async run({ another }) {
    // Room is made in it, so it is a server of its own.
    const { url } = await another()
    const prepared = await openFrom(url, '127.0.0.90')
    foiled(prepared !== null, 'the first class was refused')
    for (let network = 1; network <= NETWORKS; network++)
      for (let n = 0; n < CLASSES; n++) await openFrom(url, `127.0.0.${network}`)
    const late = await openFrom(url, '127.0.0.91')
    foiled(late !== null, 'a teacher could open none')
    const host = await joinAt(url, prepared.code, { role: 'host', secret: prepared.secret })
    foiled(host.closed === null, 'a class that a teacher had prepared was gone')
    return `${NETWORKS * CLASSES} were opened; a teacher opened one more, and another found the class of the evening before`
  },
}
