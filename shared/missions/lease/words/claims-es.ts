import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Json } from '../../../sim/model/types.ts'
import type { InvariantsWords } from './claims-en.ts'

const time = (ms: Json | undefined): string => `los ${formatSecondsWithUnit(Number(ms), 'exact', ',')}`

export const spanish: InvariantsWords = {
  'no-lost-update': {
    statement: 'Nunca se dice la misma cuenta a dos clientes.',
    prevention: 'El archivo rechaza todo número menor que el más alto que ha visto, en una lectura o en una escritura.',
    sentence: v =>
      `${v['first']} dijo a un cliente la cuenta ${v['count']} a ${time(v['firstMs'])}. ${v['second']} dijo la misma a otro a ${time(v['atMs'])}: se perdió una suma.`,
  },
  'fencing-monotonic': {
    statement: 'El archivo no acepta un número menor que el más alto que ha visto.',
    prevention:
      'Guarda el número más alto en el disco. Compara con él cada escritura, y rechaza lo que sea menor. No hace falta reloj, y un permiso más largo no lo sustituye.',
    sentence: v =>
      `${v['store']} aceptó una escritura con el número ${v['token']} a ${time(v['atMs'])}. Había visto el número ${v['highest']} a ${time(v['seenMs'])}.`,
  },
  'one-holder': {
    statement: 'Nunca hay dos operarios con permiso a la vez.',
    prevention: 'Concede el cerrojo solo cuando lo devuelvan o cuando acabe su permiso. El silencio no basta.',
    sentence: v =>
      `${v['lock']} dio el cerrojo a ${v['second']} a ${time(v['secondMs'])}. El permiso de ${v['first']} duraba hasta ${time(v['untilMs'])}.`,
  },
  'lease-kept': {
    statement: 'Ningún operario escribe tras el fin de su permiso.',
    prevention:
      'Cuenta desde tu petición: el cerrojo empieza después, así que paras antes. Pero hasta una escritura que sale a tiempo puede llegar tarde. Solo la para el número.',
    sentence: v =>
      `${v['node']} escribió con el número ${v['token']} a ${time(v['atMs'])}. Ese permiso había acabado a ${time(v['endsMs'])}.`,
  },
  'writes-apart': {
    statement: 'Ninguna escritura cae entre dos escrituras de otro permiso.',
    prevention: 'Cuando el archivo ha visto un número más alto, rechaza el menor para siempre.',
    sentence: v =>
      `${v['resource']} guardó escrituras con el número ${v['outerGrant']} a ${time(v['firstMs'])} y a ${time(v['againMs'])}. Entre ellas guardó una de ${v['inner']}, con el número ${v['innerGrant']}.`,
  },
}
