import { formatList } from '../../../i18n/format.ts'
import type { Part } from '../types.ts'
import type { LatencyWords } from './en.ts'
import { facts } from './facts-es.ts'
import { debrief } from './hindsight-es.ts'
import { lesson } from './lesson-es.ts'
import { NAMES, theParts } from './parts-es.ts'

const named = (parts: readonly Part[]): string =>
  formatList(
    parts.map(part => NAMES[part]),
    'y',
  )

export const spanish: LatencyWords = {
  title: '¿Qué fue del percentil 99?',
  lesson,
  screen: {
    desk: (isClosed, count, places) => `${isClosed ? 'cerrada' : 'abierta'}, fila ${count}/${places}`,
    owes: count => `debe ${count} ${count === 1 ? 'parte' : 'partes'}`,
    command: page => `página ${page}`,
    another: 'Es otro cliente.',
    budgetLeft: (page, seconds) => `A la página ${page} le quedan ${seconds} s de presupuesto.`,
    lineWaits: 'Tu ventanilla está cerrada. Tu fila tiene que esperar.',
    lineMoves: 'Tu ventanilla está atendiendo tu fila.',
    notAsked: 'Aún no has pedido nada.',
    lacks: missing => (missing.length === 0 ? 'Están las tres partes.' : `Falta: ${named(missing)}.`),
    isWhole: page => `La página ${page} tiene todas sus partes.`,
    isLate: (page, parts) => `Con retraso en la página ${page}: ${named(parts)}.`,
    leavesSoon: page => `El cliente de la página ${page} se irá pronto.`,
    asks: (peer, part) => `${peer} te pide ${theParts([part])}`,
    inLine: (count, places) => `En tu fila: ${count}. Puestos: ${places}.`,
    sends: (peer, part, page) => `${peer} envía ${NAMES[part]}, pág. ${page}`,
    isBusy: (peer, part, page) => `${peer} está ocupado: página ${page} sin ${NAMES[part]}`,
    replied: (page, missing) =>
      missing.length === 0 ? `página ${page}, entera` : `página ${page} sin ${named(missing)}`,
  },
  page: {
    names: NAMES,
    title: (number, count, seconds) => `Página ${number}: ${count} de 3 tras ${seconds} s.`,
    titleAgain: (number, count, seconds) => `Otra vez la ${number}: ${count} de 3, ${seconds} s.`,
    noPage: 'Ninguna página entre manos.',
    ticks: 'rayas: esperas anteriores',
    heldBy: (first, second) => `Está en ${first} y en ${second}.`,
    came: (peer, seconds) => `De ${peer}, tras ${seconds} s.`,
    waitsFor: peers => `Sin respuesta de ${peers.join(' ni de ')}.`,
    isBusy: peer => `${peer} está ocupado.`,
    bothBusy: 'Los dos están ocupados.',
    hasItToo: peer => `También está en ${peer}.`,
    budget: seconds => `meta ${seconds} s`,
    leaves: seconds => `se va a los ${seconds} s`,
    yourLine: 'En tu fila',
    open: 'atiendes',
    closed: seconds => `abres en ${seconds} s`,
  },
  histogram: {
    task: seconds => `Baja el p99 a ${seconds} s. Cada cambio reinicia la cuenta.`,
    title: pages => `${pages} ${pages === 1 ? 'página' : 'páginas'} con estos ajustes`,
    squares: 'un cuadro por espera',
    p50: seconds => `p50: ${seconds} s`,
    p99: seconds => `p99: ${seconds} s`,
    slowest: seconds => `la más lenta: ${seconds} s`,
    objective: seconds => `meta ${seconds}`,
    before: 'a trazos: ajustes anteriores',
    tried: {
      title: 'En segundos. Un ? indica: menos de 100 páginas.',
      nothing: 'Nada todavía',
      head: ['p99', 'Pedir al otro', 'Desistir', 'Puestos'],
      empty: 'Cambia un número. Los ajustes anteriores quedan aquí, con su p99.',
    },
    misses: (by, missed, pages) =>
      `Fallan ${missed} de ${pages}. Con retraso: foto ${by.picture}, texto ${by.text}, precios ${by.prices}.`,
  },
  keys: {
    whole: 'Di: entera',
    youHave: count => `tienes ${count} de 3`,
    notWhole: missing => `No tienes ${theParts(missing)}. Pulsa otra vez para decirlo igualmente.`,
    degrade: 'Di: en parte',
    earnsNothing: 'no gana nada',
    ask: 'Pide a uno',
    askBoth: 'Pide a los dos',
    asks: count => `${count} peticiones`,
    hedge: 'Pide al otro',
    hedges: all => all.map(({ part, to }) => `${NAMES[part]} a ${to}`).join(', '),
    take: 'Acéptalo',
    asNumber: place => `como número ${place}`,
    lineIsFull: places => `Tu fila se llena con ${places}. Pulsa otra vez para aceptarlo igualmente.`,
    busy: 'Di: ocupado',
    goesElsewhere: peer => `${peer} pide a otro`,
    serve: 'Entrégalo',
    partTo: (part, peer) => `${NAMES[part]} para ${peer}`,
    setHedge: 'Pedir al otro tras',
    hedgePrice: 'antes: más peticiones',
    setGiveUp: 'Desistir tras',
    giveUpPrice: 'antes: más páginas en parte',
    setLine: 'Puestos en la fila',
    linePrice: 'menos: más rechazos',
  },
  refusals: {
    'asked-already': () => 'Las partes ya están pedidas.',
    'nobody-left': () => 'No queda nadie a quien pedirlo.',
    'nothing-missing': () => 'La página ya está entera.',
    'nothing-ready': () => 'Tu ventanilla no tiene nada listo.',
  },
  ideas: {
    'nearly-whole': 'Dos partes de tres son casi la página. Nadie lo notará.',
    'waits-for-all': 'Una página necesita todas sus partes, así que espero a tenerlas.',
    'endless-line': 'Rechazar a alguien es de mala educación. Que esperen todos.',
    'never-twice': 'Ya lo pedí una vez. Pedirlo de nuevo solo da trabajo.',
    'both-at-once': 'Si lo tienen dos, lo pido a los dos. Solo puede ser más rápido.',
  },
  rules: {
    degrade: time => `Cuando un cliente lleve ${time('giveUpMs')} esperando, responde en parte.`,
    ask: 'Cuando llegue un cliente, pide cada parte a un compañero.',
    whole: 'Cuando estén las tres partes, di que la página está entera.',
    hedge: time => `Si una parte no llega en ${time('hedgeMs')}, pídela al otro compañero que la tiene.`,
    'fail-over': 'Si un compañero está ocupado, pide al otro enseguida.',
    admit: 'Mientras tu fila tenga un puesto libre, acepta a quien pida.',
    busy: 'Cuando tu fila esté llena, di que estás ocupado.',
    serve: 'Cuando tu ventanilla tenga una parte lista, entrégala.',
  },
  invariants: {
    'whole-means-whole': {
      statement: 'Una página que se da por entera tiene las tres partes.',
      prevention: 'Si falta una parte, espérala, o responde sin ella y dilo.',
      sentence: v =>
        `${v['node']} dijo a un cliente que la página ${v['page']} estaba entera. Tenía ${v['had']} de las 3 partes.`,
    },
    'bounded-wait': {
      statement: 'Ningún cliente se va sin respuesta de un nodo en marcha.',
      prevention: 'Pon fin a toda espera. Antes de que el cliente se vaya, responde con lo que tengas.',
      sentence: v => `${v['node']} estaba en marcha, y dejó ir sin respuesta al cliente de la página ${v['page']}.`,
    },
    'short-line': {
      statement: 'Ninguna ventanilla acepta a nadie en una fila llena.',
      prevention: 'Si no quedan puestos, di «ocupado»: así el compañero puede pedir a otro enseguida.',
      sentence: v => `${v['node']} dejó crecer su fila hasta ${v['count']}. El límite era ${v['places']}.`,
    },
  },
  facts,
  debrief,
  metrics: {
    p99: 'p99 actual (L3)',
    'in-budget': 'Enteras en 30 s',
    asks: 'Peticiones por página',
    degraded: 'Páginas en parte',
    'turned-away': 'Peticiones rechazadas',
    recovery: 'Última recuperación',
  },
}
