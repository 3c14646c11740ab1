import { Protocol } from '@colyseus/core'
import { until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { openFrom } from '../../open-from.ts'
import { placeAt, RawLine } from '../../raw-line.ts'

/** A few more classes than a server holds. */
const NETWORKS = 4
const CLASSES = 51

export const waking: Attack = {
  tried: 'dormant classes are woken one after the other, while a teacher is between the knock and the line',
  long: true,
  async run({ another }) {
    const { url } = await another()
    const codes: string[] = []
    for (let n = 0; n < NETWORKS * CLASSES; n++)
      codes.push((await openFrom(url, `127.0.0.${1 + (n % NETWORKS)}`))?.code ?? '')
    const opened = await openFrom(url, '127.0.0.90')
    foiled(opened !== null, 'a teacher could open no class')
    const place = await placeAt(url, opened.code, { role: 'host', secret: opened.secret })
    for (const code of codes) await (await fetch(`${url}/api/wall/${code}`)).text()
    const line = await RawLine.open(url, place)
    await until('an answer', () => line.heard.length > 0 || line.ended)
    foiled(
      line.heard[0]?.payload[0] === Protocol.JOIN_ROOM,
      "the teacher's class was dormant again before its cockpit came in",
    )
    line.end()
    return `${codes.length} were woken, and the teacher came in`
  },
}
