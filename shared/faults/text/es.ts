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
    title: 'Cortar la red',
    sentence: p => `Nada pasa entre ${formatNodes(p['side'])} y el resto.`,
    fields: { side: 'Un lado' },
    presets: ['En mitades', 'Aislar al líder', 'Aislar a uno', 'Líder en la minoría', 'Líder en la mayoría'],
    compositionHelp:
      'Un corte va primero: lo cortado no se pierde otra vez, ni se copia, ni se retrasa. Lo que va de camino cuando empieza se pierde si al llegar sigue cortado.',
  },
  'one-way': {
    title: 'Cortar en un sentido',
    sentence: p => `Nada de ${formatNodes(p['from'])} llega a ${formatNodes(p['to'])}. La vuelta está abierta.`,
    fields: linkLabels,
    presets: [
      ['Al líder no se le oye', 'A uno no se le oye'],
      ['El líder no oye a nadie', 'Uno no oye a nadie'],
      'Un enlace',
    ],
    compositionHelp: 'Como un corte, en un solo sentido.',
  },
  flapping: {
    title: 'Corte intermitente',
    sentence: p =>
      `La red entre ${formatNodes(p['side'])} y el resto está cortada ${formatSecondsParam(p, 'everyMs')} s y abierta otros tantos, una y otra vez.`,
    fields: { side: 'Un lado', everyMs: 'Cambia cada' },
    presets: [['El líder va y viene', 'Uno va y viene'], 'Las mitades van y vienen'],
    compositionHelp: 'Como un corte mientras corta; empieza cortado.',
  },
  bridge: {
    title: 'Puente',
    sentence: p => `Solo ${String(p['bridge'])} une a ${formatNodes(p['side'])} con el resto.`,
    fields: { bridge: 'El puente', side: 'Un lado' },
    presets: [['El líder es el puente', 'Uno es el puente']],
    compositionHelp: 'Como un corte entre los dos lados.',
    invalid: {
      'bridge-on-a-side': 'El puente no está en ninguno de los lados.',
      'bridge-to-nobody': 'Alguien tiene que quedar al otro lado del puente.',
    },
  },
  ring: {
    title: 'Anillo de mayorías',
    sentence: () => 'Cada nodo alcanza una mayoría, sus vecinos en un anillo; no hay dos nodos que alcancen la misma.',
    fields: {},
    presets: ['Anillo de mayorías'],
    compositionHelp: 'Como un corte entre todos los nodos que no son vecinos cercanos en el anillo.',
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
      extraMs: 'Más, en un sentido',
      spreadMs: 'Dispersión',
      share: 'Parte de los mensajes',
      shape: 'Forma',
      correlation: 'Parecido de un segundo a otro',
    },
    options: {
      constant: 'constante',
      uniform: 'uniforme',
      normal: 'normal',
      exponential: 'exponencial',
      'log-normal': 'lognormal',
      pareto: 'de Pareto',
    },
    presets: ['Lento, no muerto', 'Lento en todas partes', 'Cola pesada', 'Rachas de retraso'],
    compositionHelp:
      'Los retrasos se suman, sobre el propio del enlace; cada uno se sortea por su cuenta. Es en un sentido: para una vuelta lenta elige ambos.',
  },
  loss: {
    title: 'Enlaces con pérdidas',
    sentence: p => `De los mensajes ${formatLinks(p)}, se pierde el ${intParam(p, 'share')} %.`,
    fields: { ...linkLabels, share: 'Parte perdida' },
    presets: ['10 % en todas partes', ['El líder pierde la mitad', 'Uno pierde la mitad']],
    compositionHelp: 'Cada fallo sortea por su cuenta: con 20 % y 50 % se pierde el 60 %.',
  },
  'burst-loss': {
    title: 'Pérdidas a rachas',
    sentence: p =>
      `Los mensajes ${formatLinks(p)} topan con rachas malas de unos ${Math.round(100 / intParam(p, 'r'))} s, en las que se pierde el ${intParam(p, 'lossBad')} %; entre ellas, el ${intParam(p, 'lossGood')} %.`,
    fields: {
      ...linkLabels,
      p: 'Empieza (p), por segundo',
      r: 'Acaba (r), por segundo',
      lossBad: 'Perdido en rachas (1-h)',
      lossGood: 'Perdido entre ellas (1-k)',
    },
    presets: ['Rachas cortas', 'Rachas largas con fugas'],
    compositionHelp:
      'Después de la pérdida uniforme. Cada enlace tiene sus propias rachas; cada fallo así sortea por su cuenta.',
  },
  duplicate: {
    title: 'Duplicar mensajes',
    sentence: p => `De los mensajes ${formatLinks(p)}, el ${intParam(p, 'share')} % llega dos veces.`,
    fields: { ...linkLabels, share: 'Parte duplicada' },
    presets: ['Un tercio, en todas partes'],
    compositionHelp:
      'Después de la pérdida: un mensaje perdido no tiene copia. Cada fallo añade una copia como mucho, y nunca hay más de cuatro.',
  },
  reorder: {
    title: 'Desordenar mensajes',
    sentence: p =>
      `De los mensajes ${formatLinks(p)}, el ${intParam(p, 'share')} % llega solo tras ${intParam(p, 'gap') === 1 ? 'el siguiente' : `los ${intParam(p, 'gap')} siguientes`} que se envíen.`,
    fields: { ...linkLabels, share: 'Parte adelantada', gap: 'Por los siguientes' },
    units: messageUnits,
    presets: ['Cambiar vecinos', 'Muy atrás'],
    compositionHelp:
      'Al llegar, después de un corte y de una retención. Nadie espera más de 20 s a que lo adelanten. Una latencia que varía también desordena.',
  },
  corrupt: {
    title: 'Dañar mensajes',
    sentence: p =>
      `De los mensajes ${formatLinks(p)}, se daña el ${intParam(p, 'share')} %. ${p['damage'] === 'let through' ? 'Nadie puede saber cuáles.' : 'Una suma de control lo muestra, y se tiran.'}`,
    fields: { ...linkLabels, share: 'Parte dañada', damage: 'El daño' },
    options: { 'caught by a checksum': 'lo ve una suma de control', 'let through': 'pasa' },
    presets: ['10 %, se ve', '10 %, pasa'],
    compositionHelp:
      'Después de las copias: cada copia se daña o no por su cuenta, y una vez como mucho. Aun así ocupa su lugar en un enlace estrecho, y su tiempo.',
  },
  rate: {
    title: 'Enlaces estrechos',
    sentence: p =>
      `Cada enlace ${formatLinks(p)} deja pasar un mensaje cada ${formatSeconds(Math.round(60_000 / intParam(p, 'perMinute')), 'short', ',')} s; ${intParam(p, 'queue')} pueden esperar, luego se tira el más ${p['drop'] === 'oldest' ? 'viejo' : 'nuevo'}.`,
    fields: { ...linkLabels, perMinute: 'Mensajes por minuto', queue: 'Pueden esperar', drop: 'Lleno: tirar el' },
    units: messageUnits,
    options: { newest: 'más nuevo', oldest: 'más viejo' },
    presets: ['Uno cada 5 s', ['El líder va estrecho', 'Uno va estrecho']],
    compositionHelp:
      'Después de pérdidas, copias y daños: solo lo que está de camino ocupa sitio. El viaje empieza cuando el mensaje sale de la cola. De dos límites en un enlace vale el más lento. Al acabar, todo lo que espera sale a la vez.',
  },
  hold: {
    title: 'Retener y soltar',
    sentence: p => `Los mensajes ${formatLinks(p)} se retienen, y llegan todos a la vez cuando esto acaba.`,
    fields: linkLabels,
    presets: ['Retenerlo todo', ['Retener lo que dice el líder', 'Retener lo que dice uno']],
    compositionHelp:
      'Al llegar, después de un corte: lo cortado se pierde, no se retiene. Lo soltado topa con lo que actúe entonces en el enlace. En un enlace esperan 512 como mucho.',
  },
  crash: {
    title: 'Caída',
    sentence: p => `Caída de ${formatNodes(p['nodes'])}: la memoria se pierde, el disco se conserva.`,
    fields: nodeLabels,
    presets: [['Cae el líder', 'Cae uno'], 'Cae una minoría'],
    compositionHelp:
      'Una caída va antes que una pausa. Lo que llega a un nodo caído se pierde. Vuelve cuando acaba su última caída.',
  },
  'power-cut': {
    title: 'Caída, última escritura perdida',
    sentence: p =>
      `Apagón en ${formatNodes(p['nodes'])}: se pierde la memoria, y lo que aún no estaba a salvo en el disco.`,
    fields: nodeLabels,
    presets: [['El líder se queda sin luz', 'Uno se queda sin luz'], 'Todos se quedan sin luz'],
    compositionHelp:
      'Como una caída. De una caída y un apagón cuenta el primero: a un nodo que ya está abajo no le queda nada que perder.',
  },
  restart: {
    title: 'Reinicio',
    sentence: p => `Reinicio de ${formatNodes(p['nodes'])}: la memoria se pierde, el disco se conserva.`,
    fields: nodeLabels,
    presets: [['Reiniciar al líder', 'Reiniciar a uno'], 'Reiniciar a todos'],
    compositionHelp: 'Como una caída.',
  },
  pause: {
    title: 'Pausa',
    sentence: p => `Pausa de ${formatNodes(p['nodes'])}: allí nada se mueve, y nadie lo nota mientras dura.`,
    fields: nodeLabels,
    presets: ['La pausa de 45 s del recolector', 'Un parón corto'],
    compositionHelp:
      'Los enlaces funcionan como antes. Al despertar va primero lo que esperaba, en orden, y luego las alarmas.',
  },
  'slow-node': {
    title: 'Nodo lento',
    sentence: p => `En ${formatNodes(p['nodes'])}, cada cosa que llega tarda ${formatSecondsParam(p, 'workMs')} s.`,
    fields: { ...nodeLabels, workMs: 'Cada cosa tarda' },
    presets: [['Un líder lento', 'Un nodo lento'], 'Uno se hunde'],
    compositionHelp:
      'Los enlaces funcionan como antes. De varios cuenta el más largo. Mientras el nodo está en pausa no se hace nada, y sus alarmas se retrasan desde que despierta; una caída vacía la cola. Al acabar, el nodo se pone al día de golpe.',
  },
  'clock-bump': {
    title: 'Saltar un reloj',
    sentence: p =>
      `En ${formatNodes(p['nodes'])}, el reloj salta ${intParam(p, 'byMs') < 0 ? 'atrás' : 'adelante'} ${formatSecondsParam(p, 'byMs')} s.`,
    fields: { ...nodeLabels, byMs: 'Cuánto' },
    presets: ['10 s adelante', '10 s atrás'],
    compositionHelp:
      'Los saltos se suman, y la deriva sigue desde ahí. Al acabar, el reloj se queda torcido: deshacer lo endereza, y poner en hora todos los relojes también. Un reloj nunca muestra menos de 0.',
  },
  'clock-strobe': {
    title: 'Reloj que oscila',
    sentence: p =>
      `En ${formatNodes(p['nodes'])}, el reloj salta ${formatSecondsParam(p, 'byMs')} s y vuelve, cada ${formatSecondsParam(p, 'everyMs')} s.`,
    fields: { ...nodeLabels, byMs: 'Cuánto', everyMs: 'Cambia cada' },
    presets: ['4 s, cada 2 s'],
    compositionHelp: 'Los saltos se suman. Empieza adelantado, y se recoge acabe como acabe.',
  },
  'clock-drift': {
    title: 'Dejar derivar un reloj',
    sentence: p =>
      `En ${formatNodes(p['nodes'])}, el reloj ${intParam(p, 'msPerSecond') < 0 ? 'pierde' : 'gana'} ${Math.abs(intParam(p, 'msPerSecond'))} ms por segundo.`,
    fields: { ...nodeLabels, msPerSecond: 'Gana, por segundo' },
    presets: ['5 % rápido', '5 % lento'],
    compositionHelp:
      'Las derivas se suman, hasta 900 ms por segundo: un reloj nunca se para. Al acabar, el reloj vuelve a ir bien, desde donde está.',
  },
}
