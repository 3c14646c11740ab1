import { Protocol } from '@colyseus/core'
import { until } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { openClassFrom } from '../../open-class-from.ts'
import { reserveSeat, RawSocket } from '../../raw-socket.ts'

/** A few more classes than a server holds. */
const NETWORKS = 4
const CLASSES = 51

export const waking: Attack = {
  description: 'dormant classes are woken one after the other, while a teacher is between the knock and the line',
  isSlow: true,
  async run({ startServer }) {
    const { url } = await startServer()
    const classes: ({ code: string; secret: string } | null)[] = []
    for (let n = 0; n < NETWORKS * CLASSES; n++) classes.push(await openClassFrom(url, `127.0.0.${1 + (n % NETWORKS)}`))
    const opened = await openClassFrom(url, '127.0.0.90')
    assertBlocked(opened !== null, 'a teacher could open no class')
    const reservation = await reserveSeat(url, opened.code, { role: 'instructor', secret: opened.secret })
    for (const { code, secret } of classes.filter(item => item !== null))
      await httpRequest(url, `/api/projector/${code}`, { keys: [secret] })
    const socket = await RawSocket.open(url, reservation)
    await until('an answer', () => socket.received.length > 0 || socket.ended)
    assertBlocked(
      socket.received[0]?.payload[0] === Protocol.JOIN_ROOM,
      "the teacher's class was dormant again before its instructor view came in",
    )
    socket.end()
    return `${classes.length} were woken, and the teacher came in`
  },
}
