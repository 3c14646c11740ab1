import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { ReplyCounts } from '../../../sim/model/view/counterfactual.ts'
import { linearizableInSpanish } from '../../kit/invariants-es.ts'
import { GRACE_MS } from '../claims/no-lost-range.ts'
import type { ShardingWords } from './en.ts'
import { spanish as facts } from './facts-es.ts'
import { debrief, rangeCount } from './hindsight-es.ts'
import { lesson } from './lesson-es.ts'

const times = (count: number): string => (count === 1 ? 'una vez' : `${count} veces`)
const result = ({ right, wrong }: ReplyCounts): string =>
  `${right} bien atendidos, ${wrong === 0 ? 'ninguno' : wrong} mal`

export const spanish: ShardingWords = {
  title: '¿Partir o copiar?',
  lesson,
  screen: {
    role: ranges => `tiene ${rangeCount(ranges)}`,
    owns: ranges =>
      ranges.length === 0 ? 'sin rangos' : `${ranges.length === 1 ? 'rango' : 'rangos'} ${ranges.join(' ')}`,
    statePanel: { ranges: 'Tus rangos', line: 'En cola' },
    giveWhom: range => `¿A quién das el rango ${range}?`,
    lineStays: inLine => `Cola: sigue en ${inLine}.`,
    lineShrinks: inLine => `Cola: baja a ${inLine}.`,
    giveOnlyOne: range => `Solo tienes el rango ${range}. ¿Lo das o vuelves atrás?`,
    hotSpot: 'Dar tu único rango, caliente, solo mueve la cola.',
    keepIt:
      'Quédate tu único rango: su cola es igual en cualquier ventanilla, y nadie lo atiende mientras viaja. Solo ayudaría copiarlo o partirlo más, y aquí no se puede.',
    goBack: 'Vuelve atrás.',
    offered: peer => `Ofreciste ayuda a ${peer}. Quizá envíe un rango.`,
    nothingCame: peer => `Ofreciste ayuda a ${peer}. Aún no llega nada.`,
    helpWhom: '¿A quién ayudas? ¿Quién parece más ocupado?',
    onItsWay: (range, to) => `El rango ${range} va hacia ${to}. Solo un traslado a la vez.`,
    hot: (range, asked, all) => `El rango ${range} está caliente: ${asked} de ${all} clientes.`,
    crowded: 'Tu ventanilla no da abasto.',
    wasCrowded: 'Tu cola era larga hace un momento.',
    offers: peer => `${peer} ofrece ayuda.`,
    noRange: 'No tienes rangos: tu ventanilla está libre.',
    hasRoom: 'Tu ventanilla tiene sitio.',
    keepsUp: 'Tu ventanilla da abasto.',
    sends: (peer, range, epoch) => `${peer} envía el rango ${range}, época ${epoch}`,
    had: epoch => (epoch === 0 ? 'Nunca lo tuviste.' : `Lo asumiste en la época ${epoch}.`),
    finishFirst: 'Antes elige abajo un nodo, o vuelve atrás.',
    has: (peer, range) => `${peer} tiene el rango ${range}`,
    map: peer => `${peer} envía su mapa`,
    hasRoomToo: peer => `${peer} tiene sitio para un rango`,
    command: operation =>
      operation.kind === 'write' ? `escribir ${operation.key} = ${operation.value}` : `leer ${operation.key}`,
    inLine: (range, place) => `Rango ${range}. Puesto ${place} en tu cola.`,
    belongsTo: (range, owner) => `Tu mapa pone el rango ${range} en ${owner}.`,
    hasLeft: (range, to) => `El rango ${range} salió. Puede que ${to} lo tenga, o aún no.`,
    isComing: range => `El rango ${range} viene hacia ti.`,
    replied: reply => (reply.kind === 'stored' ? `${reply.key} guardada` : `${reply.key} vale ${reply.value}`),
  },
  drawing: {
    title: 'Claves 00 a 99, diez rangos',
    legend: ms => `pilas: clientes en ${formatSecondsWithUnit(ms)}`,
    yours: 'tuyo',
    whither: 'a ?',
    left: 'salió',
    comes: 'viene',
    sent: (to, count) => `enviado a ${to} ${times(count)}, sin aviso`,
    desk: (waiting, ms) => `Tu ventanilla: ${waiting} en cola, ${formatSecondsWithUnit(ms)}`,
    nobody: 'Nadie espera en tu ventanilla',
    notHere: count => `${count} ${count === 1 ? 'espera' : 'esperan'} por un rango que no atiendes`,
    helpsLater: range => `Nadie espera por el rango ${range}: darlo solo ayuda después`,
    helpsNow: range => `Los clientes del rango ${range} esperan hasta que llegue`,
    movesCrowd: range => `El rango ${range} está caliente: puede llenar otra ventanilla`,
    wouldHelp: 'Solo ayudaría copiarlo o partirlo más',
    summary: own =>
      own.length === 0
        ? 'No tienes ninguno de los diez rangos.'
        : `Tienes ${own.map(({ range, asked }) => `el rango ${range}, pedido ${times(asked)}`).join('; ')}.`,
  },
  keys: {
    range: 'Rango',
    pick: 'Dar un rango',
    give: range => `Dar ${range}`,
    onlyOne: 'tu único rango',
    waiting: count => `${count} en cola`,
    handOver: 'Entregarlo',
    to: peer => `a ${peer}`,
    owns: (ranges, hasOffered) => (hasOffered ? 'se ofrece' : rangeCount(ranges)),
    sentThere: count => `le enviaste ${count}`,
    silent: 'callado',
    volunteer: 'Ofrecer ayuda',
    toOnePeer: 'pedir un rango',
    offer: 'Enviar la oferta',
    putBack: 'Atrás',
    serveOn: range => `Atender el ${range}`,
    fromOldCopy: 'con copia vieja',
    twoOwners: to => `${to} nunca verá estas escrituras. Pulsa otra vez para atenderlo de todos modos.`,
    take: 'Asumir',
    servesIt: 'y atenderlo',
    oldCopy: 'Ya tuviste esta época: se perderían escrituras más nuevas. Pulsa otra vez para asumirlo de todos modos.',
    confirm: 'Solo «lo tengo»',
    takesNothing: 'sin tomar nada',
    lastCopy: 'No lo tienes, y quien lo envía tirará su copia. Pulsa otra vez para decirlo de todos modos.',
    forget: 'Tirar tu copia',
    endsMove: 'el traslado terminó',
    serve: 'Atender',
    takes: ms => `tarda ${formatSecondsWithUnit(ms)}`,
    redirect: 'Reenviar',
    learn: 'Actualizar tu mapa',
    higherWins: 'gana la época más alta',
    repeat: 'Enviarlo otra vez',
    tell: 'Enviar tu mapa',
    toAll: 'a todos',
    setLine: 'Dar con una cola de',
  },
  refusals: {
    'desk-busy': () => 'Tu ventanilla sigue ocupada.',
    'not-here': () => 'No tienes este rango.',
    'no-other-owner': () => 'No se sabe de otro nodo que atienda este rango.',
    'one-at-a-time': () => 'Un rango sigue de camino.',
    'nothing-in-hand': () => 'Di primero qué quieres dar u ofrecer.',
    'nothing-leaves': () => 'Ese rango no va de camino.',
  },
  copying: {
    question: '¿Qué habría cambiado una copia?',
    answer: (round, fork) =>
      `Tal como se jugó: ${result(round)}. Repetida por bots que copian el rango caliente en vez de mover rangos: ${result(fork)}. ${
        fork.wrong > 0
          ? 'Una copia reparte las lecturas, pero va con retraso, y cada escritura se hace dos veces.'
          : 'Una copia reparte las lecturas, pero cada escritura se hace dos veces.'
      }`,
  },
  ideas: {
    'copy-then-stop': 'Atiendo el rango hasta que lo tenga el nuevo dueño. Así nadie espera.',
    'take-again': '¿El mismo rango dos veces? Asumirlo otra vez no hace daño.',
    'old-copy-will-do': 'No tengo este rango, así que cualquier copia es mejor que ninguna.',
    'send-once': 'Ya lo envié, así que no necesito mi copia.',
    'keeps-all': 'Mover cuesta tiempo. Me quedo con lo que tengo.',
  },
  rules: {
    learn: 'De dos mapas gana la época más alta, rango por rango.',
    take: 'Asume un rango si su época es más alta que todas las que tuviste.',
    confirm: 'A una época que ya tuviste, di solo «lo tengo».',
    forget: 'Tira tu copia cuando el nuevo dueño tenga el rango.',
    serve: time => `Atiende al primero de la cola, uno cada ${time('deskMs')}.`,
    redirect: 'Reenvía a los clientes al dueño de su rango.',
    pick: 'Si tu cola es larga, o te ofrece ayuda alguien con mucho menos, da un rango frío. Si nadie espera por ese rango, solo ayuda después.',
    give: 'Dáselo a quien ofreció ayuda o, si no, a quien menos trabajo tenga.',
    volunteer: time => `Si nadie tuvo que esperar en tu ventanilla durante ${time('calmMs')}, ofrece ayuda.`,
    offer: 'Ayuda a quien más rangos tiene y a quien más clientes reenvías.',
    repeat: time => `Reenvía un rango cada ${time('repeatMs')}, hasta que lo tenga su nuevo dueño.`,
    tell: time => `Envía tu mapa a todos cada ${time('tellMs')}.`,
  },
  invariants: {
    linearizable: linearizableInSpanish,
    'one-owner': {
      statement: 'Un rango tiene un solo dueño en cada época.',
      prevention: 'Da solo lo que es tuyo, y asume solo una época que nunca tuviste.',
      sentence: v =>
        `${v['first']} y ${v['second']} fueron dueños del rango ${v['range']} en la misma época, la ${v['epoch']}.`,
    },
    'no-old-owner': {
      statement: 'Cuando el nuevo dueño de un rango ha respondido, ya no responde ninguno anterior.',
      prevention: 'Deja de atender un rango antes de enviarlo, y no asumas nunca una copia vieja.',
      sentence: v =>
        `${v['node']} respondió por el rango ${v['range']} en la época ${v['epoch']}, después de que ${v['newer']} respondiera por él en la época ${v['newerEpoch']}.`,
    },
    'no-lost-range': {
      statement: 'Ningún rango se pierde en un traslado: algún disco lo tiene.',
      prevention: 'Guarda tu copia hasta que el nuevo dueño tenga el rango, y di que lo tienes solo si es verdad.',
      sentence: v =>
        `${v['node']} tiró su copia del rango ${v['range']}. ${formatSecondsWithUnit(GRACE_MS)} después ningún otro nodo lo había asumido.`,
    },
  },
  facts,
  debrief,
  metrics: {
    p95: 'Espera del 5% más lento (p95)',
    busiest: 'Ventanilla más ocupada',
    hops: 'Saltos por cliente',
    recovery: 'Hasta que responden todos los rangos',
  },
}
