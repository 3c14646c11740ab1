import type { FaultParams } from '../../sim/model/fault.ts'
import type { FaultId, faults } from '../index.ts'
import { intParam } from '../common.ts'
import type { FaultTextOf } from './fault-text.ts'
import { formatList, formatSeconds } from '../../i18n/format.ts'

const formatNodes = (value: unknown): string => formatList(Array.isArray(value) ? value.map(String) : [], 'y')
/** Formats the affected links: `de A y B a C`, or `entre A y B` if both ends are the same. */
function formatLinks(params: FaultParams): string {
  const from = formatNodes(params['from'])
  const to = formatNodes(params['to'])
  return from === to ? `entre ${from}` : `de ${from} a ${to}`
}
const formatSecondsParam = (params: FaultParams, name: string): string =>
  formatSeconds(Math.abs(intParam(params, name)), 'short', ',')

const linkLabels = { from: 'De', to: 'A' }
const nodeLabels = { nodes: 'Nodos' }
const messageUnits = { messages: 'mensajes' }

/** The Spanish text of every fault. */
export const spanish: { readonly [F in FaultId]: FaultTextOf<(typeof faults)[F]> } = {
  partition: {
    title: 'Partición',
    sentence: p => `Una partición separa a ${formatNodes(p['side'])} del resto.`,
    fields: { side: 'Un lado' },
    presets: ['En mitades', 'Aislar al líder', 'Aislar un nodo', 'Líder en la minoría', 'Líder en la mayoría'],
    compositionHelp:
      'La partición se aplica primero: los demás fallos no afectan a un mensaje bloqueado. Un mensaje en tránsito se pierde si la partición sigue activa cuando iba a llegar.',
  },
  'one-way': {
    title: 'Partición en un sentido',
    sentence: p => `Nada de ${formatNodes(p['from'])} llega a ${formatNodes(p['to'])}. El sentido contrario funciona.`,
    fields: linkLabels,
    presets: [
      ['El líder no puede enviar', 'Un nodo no puede enviar'],
      ['El líder no puede recibir', 'Un nodo no puede recibir'],
      'Un enlace',
    ],
    compositionHelp: 'Actúa como una partición en un solo sentido.',
  },
  flapping: {
    title: 'Partición intermitente',
    sentence: p =>
      `La red entre ${formatNodes(p['side'])} y el resto se particiona durante ${formatSecondsParam(p, 'everyMs')} s y funciona otros tantos, una y otra vez.`,
    fields: { side: 'Un lado', everyMs: 'Cambia cada' },
    presets: [['El líder va y viene', 'Un nodo va y viene'], 'Las mitades van y vienen'],
    compositionHelp: 'Actúa como una partición mientras los enlaces están caídos. Empiezan caídos.',
  },
  bridge: {
    title: 'Puente',
    sentence: p => `Solo ${String(p['bridge'])} une a ${formatNodes(p['side'])} con el resto.`,
    fields: { bridge: 'El puente', side: 'Un lado' },
    presets: [['El líder es el puente', 'Un nodo es el puente']],
    compositionHelp: 'Actúa como una partición entre los dos lados.',
    invalid: {
      'bridge-on-a-side': 'El puente no puede estar en ninguno de los lados.',
      'bridge-to-nobody': 'Tiene que quedar algún nodo al otro lado del puente.',
    },
  },
  ring: {
    title: 'Anillo de mayorías',
    sentence: () => 'Cada nodo alcanza una mayoría, sus vecinos en un anillo; no hay dos nodos que alcancen la misma.',
    fields: {},
    presets: ['Anillo de mayorías'],
    compositionHelp: 'Actúa como una partición entre todos los nodos que no son vecinos cercanos en el anillo.',
    invalid: {
      'ring-too-small': 'Un anillo de mayorías necesita al menos cuatro nodos.',
    },
  },
  latency: {
    title: 'Enlaces lentos',
    sentence: p =>
      `${intParam(p, 'share') === 100 ? `Los mensajes ${formatLinks(p)}` : `De los mensajes ${formatLinks(p)}, el ${intParam(p, 'share')} %`} ${intParam(p, 'share') === 100 ? 'tardan' : 'tarda'} unos ${formatSecondsParam(p, 'extraMs')} s más, en un sentido.`,
    fields: {
      ...linkLabels,
      extraMs: 'Retraso extra, en un sentido',
      spreadMs: 'Variación (jitter)',
      share: 'Parte de los mensajes',
      shape: 'Distribución',
      correlation: 'Correlación entre segundos',
    },
    options: {
      constant: 'constante',
      uniform: 'uniforme',
      normal: 'normal',
      exponential: 'exponencial',
      'log-normal': 'lognormal',
      pareto: 'de Pareto',
    },
    presets: ['Lento, no muerto', 'Lento en todas partes', 'Cola pesada', 'Ráfagas de retraso'],
    compositionHelp:
      'Los retrasos se suman a la latencia del enlace y son independientes. Afectan a un solo sentido: elige ambos para retrasar también las respuestas.',
  },
  loss: {
    title: 'Enlaces con pérdidas',
    sentence: p => `De los mensajes ${formatLinks(p)}, se pierde el ${intParam(p, 'share')} %.`,
    fields: { ...linkLabels, share: 'Parte perdida' },
    presets: ['10 % en todas partes', ['El líder pierde la mitad', 'Un nodo pierde la mitad']],
    compositionHelp: 'Las pérdidas son independientes: con 20 % y 50 % se pierde el 60 %.',
  },
  'burst-loss': {
    title: 'Pérdidas en ráfagas',
    sentence: p =>
      `Los mensajes ${formatLinks(p)} sufren ráfagas de pérdidas de unos ${Math.round(100 / intParam(p, 'r'))} s, en las que se pierde el ${intParam(p, 'lossBad')} %; entre ellas, el ${intParam(p, 'lossGood')} %.`,
    fields: {
      ...linkLabels,
      p: 'Empieza (p), por segundo',
      r: 'Acaba (r), por segundo',
      lossBad: 'Perdido en ráfagas (1-h)',
      lossGood: 'Perdido entre ellas (1-k)',
    },
    presets: ['Ráfagas cortas', 'Ráfagas largas y parciales'],
    compositionHelp:
      'Se aplica tras la pérdida uniforme. Las ráfagas son independientes para cada enlace y cada fallo.',
  },
  duplicate: {
    title: 'Duplicar mensajes',
    sentence: p => `De los mensajes ${formatLinks(p)}, el ${intParam(p, 'share')} % llega dos veces.`,
    fields: { ...linkLabels, share: 'Parte duplicada' },
    presets: ['Un tercio, en todas partes'],
    compositionHelp:
      'Se aplica tras la pérdida: un mensaje perdido no se duplica. Cada fallo añade una copia como mucho, y nunca hay más de cuatro.',
  },
  reorder: {
    title: 'Desordenar mensajes',
    sentence: p =>
      `De los mensajes ${formatLinks(p)}, el ${intParam(p, 'share')} % llega solo tras ${intParam(p, 'gap') === 1 ? 'el siguiente' : `los ${intParam(p, 'gap')} siguientes`} que se envíen.`,
    fields: { ...linkLabels, share: 'Parte desordenada', gap: 'Adelantado por' },
    units: messageUnits,
    presets: ['Intercambiar vecinos', 'Muy atrás'],
    compositionHelp:
      'Se aplica al llegar, tras particiones y retenciones. Ningún mensaje espera más de 20 s a que lo adelanten. Una latencia que varía también desordena.',
  },
  corrupt: {
    title: 'Corromper mensajes',
    sentence: p =>
      `De los mensajes ${formatLinks(p)}, se corrompe el ${intParam(p, 'share')} %. ${p['damage'] === 'let through' ? 'La corrupción no se detecta.' : 'Una suma de control lo detecta y se descartan.'}`,
    fields: { ...linkLabels, share: 'Parte corrupta', damage: 'La corrupción' },
    options: { 'caught by a checksum': 'la detecta una suma de control', 'let through': 'pasa' },
    presets: ['10 %, se detecta', '10 %, pasa'],
    compositionHelp:
      'Se aplica tras la duplicación: cada copia se corrompe de forma independiente, una vez como mucho. Sigue contando para un límite de tasa y tiene la latencia habitual.',
  },
  rate: {
    title: 'Límite de tasa',
    sentence: p =>
      `Cada enlace ${formatLinks(p)} deja pasar un mensaje cada ${formatSeconds(Math.round(60_000 / intParam(p, 'perMinute')), 'short', ',')} s; ${intParam(p, 'queue')} pueden esperar, luego se descarta el más ${p['drop'] === 'oldest' ? 'viejo' : 'nuevo'}.`,
    fields: {
      ...linkLabels,
      perMinute: 'Mensajes por minuto',
      queue: 'Longitud de la cola',
      drop: 'Si se llena, descartar el',
    },
    units: messageUnits,
    options: { newest: 'más nuevo', oldest: 'más viejo' },
    presets: ['Uno cada 5 s', ['Limitar al líder', 'Limitar un nodo']],
    compositionHelp:
      'Se aplica tras pérdida, duplicación y corrupción: los mensajes perdidos no cuentan. La latencia empieza al salir de la cola. De dos límites en un enlace se aplica el menor. Al acabar el fallo, toda la cola sale a la vez.',
  },
  hold: {
    title: 'Retener y soltar',
    sentence: p => `Los mensajes ${formatLinks(p)} se retienen, y llegan todos a la vez cuando acaba el fallo.`,
    fields: linkLabels,
    presets: ['Retenerlo todo', ['Retener mensajes del líder', 'Retener mensajes de un nodo']],
    compositionHelp:
      'Se aplica al llegar, tras las particiones: un mensaje bloqueado se pierde, no se retiene. A los mensajes liberados les afectan los fallos activos entonces. En un enlace esperan 512 como mucho.',
  },
  crash: {
    title: 'Caída',
    sentence: p => `Caída de ${formatNodes(p['nodes'])}: la memoria se pierde, el disco se conserva.`,
    fields: nodeLabels,
    presets: [['Cae el líder', 'Cae un nodo'], 'Cae una minoría'],
    compositionHelp:
      'Una caída prevalece sobre una pausa. Los mensajes a un nodo caído se pierden. El nodo se reinicia cuando acaba su última caída.',
  },
  'power-cut': {
    title: 'Corte de energía',
    sentence: p =>
      `Corte de energía en ${formatNodes(p['nodes'])}: se pierden la memoria y las escrituras aún sin persistir.`,
    fields: nodeLabels,
    presets: [['El líder se queda sin luz', 'Un nodo se queda sin luz'], 'Todos se quedan sin luz'],
    compositionHelp:
      'Actúa como una caída. Si coinciden una caída y un corte de energía, cuenta el primero: un nodo ya caído no pierde nada más.',
  },
  restart: {
    title: 'Reinicio',
    sentence: p => `Reinicio de ${formatNodes(p['nodes'])}: la memoria se pierde, el disco se conserva.`,
    fields: nodeLabels,
    presets: [['Reiniciar al líder', 'Reiniciar un nodo'], 'Reiniciar a todos'],
    compositionHelp: 'Actúa como una caída.',
  },
  pause: {
    title: 'Pausa',
    sentence: p => `Pausa de ${formatNodes(p['nodes'])}: la ejecución se detiene, y un nodo en pausa no lo nota.`,
    fields: nodeLabels,
    presets: ['Una pausa de GC de 45 s', 'Un parón corto'],
    compositionHelp:
      'Los enlaces funcionan como antes. Al reanudarse, el nodo atiende su cola en orden y luego sus temporizadores.',
  },
  'slow-node': {
    title: 'Nodo lento',
    sentence: p => `En ${formatNodes(p['nodes'])}, procesar cada evento tarda ${formatSecondsParam(p, 'workMs')} s.`,
    fields: { ...nodeLabels, workMs: 'Tiempo por evento' },
    presets: [['Un líder lento', 'Un nodo lento'], 'Un nodo sobrecargado'],
    compositionHelp:
      'Los enlaces funcionan como antes. Si hay varios, cuenta el más lento. Un nodo en pausa no procesa nada, y sus temporizadores se retrasan desde que se reanuda; una caída vacía la cola. Al acabar, el nodo se pone al día de golpe.',
  },
  'clock-bump': {
    title: 'Salto de reloj',
    sentence: p =>
      `En ${formatNodes(p['nodes'])}, el reloj salta ${intParam(p, 'byMs') < 0 ? 'atrás' : 'adelante'} ${formatSecondsParam(p, 'byMs')} s.`,
    fields: { ...nodeLabels, byMs: 'Cuánto' },
    presets: ['10 s adelante', '10 s atrás'],
    compositionHelp:
      'Los saltos se suman, y la deriva sigue desde ahí. El desfase se mantiene tras el fallo, hasta deshacerlo o poner en hora todos los relojes. Un reloj nunca muestra menos de 0.',
  },
  'clock-strobe': {
    title: 'Reloj que oscila',
    sentence: p =>
      `En ${formatNodes(p['nodes'])}, el reloj salta ${formatSecondsParam(p, 'byMs')} s y vuelve, cada ${formatSecondsParam(p, 'everyMs')} s.`,
    fields: { ...nodeLabels, byMs: 'Cuánto', everyMs: 'Cambia cada' },
    presets: ['4 s, cada 2 s'],
    compositionHelp: 'Los saltos se suman. El reloj empieza adelantado, y el desfase se elimina al acabar el fallo.',
  },
  'clock-drift': {
    title: 'Deriva de reloj',
    sentence: p =>
      `En ${formatNodes(p['nodes'])}, el reloj ${intParam(p, 'msPerSecond') < 0 ? 'pierde' : 'gana'} ${Math.abs(intParam(p, 'msPerSecond'))} ms por segundo.`,
    fields: { ...nodeLabels, msPerSecond: 'Adelanto por segundo' },
    presets: ['5 % rápido', '5 % lento'],
    compositionHelp:
      'Las derivas se suman, hasta 900 ms por segundo: un reloj nunca se para. Al acabar, el reloj conserva su desfase y vuelve a su ritmo normal.',
  },
}
