import { formatSeconds } from '../i18n/format.ts'
import type { InvariantText } from '../sim/model/invariant.ts'
import type { Json } from '../sim/model/types.ts'

interface Did {
  client: number
  f: string
  arg: Json
  result?: Json
  status: string
  atMs: [number, number | null]
}
const did = ({ client, f, arg, result, status, atMs: [call, ret] }: Did): string => {
  const what =
    f === 'write'
      ? `escribió ${JSON.stringify(arg)}`
      : status === 'ok'
        ? `leyó ${result === null ? 'nada' : JSON.stringify(result)}`
        : 'leía'
  return `el cliente ${client + 1} ${what} (del segundo ${formatSeconds(Number(call), 'whole')} ${ret === null ? 'en adelante' : `al ${formatSeconds(Number(ret), 'whole')}`})`
}

/** The claim `linearizable` in Spanish, for missions whose objects are registers. */
export const linearizableInSpanish: InvariantText = {
  statement: 'Cada operación parece suceder en un solo momento, entre su petición y su respuesta.',
  prevention: 'Responde solo cuando quien lea después no pueda ver algo más antiguo.',
  sentence: v =>
    `Ningún orden explica lo que pasó con ${v['object'] === '' ? 'el objeto' : v['object']}: ${(v['operations'] as unknown as Did[]).map(did).join(', ')}.`,
}
