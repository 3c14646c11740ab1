import type { HindsightWords } from './hindsight-en.ts'
import { theParts } from './parts-es.ts'

export const hindsight: HindsightWords = {
  bets: {
    noYes: ['No', 'Sí'],
    closed: peer => `¿Está cerrada ahora la ventanilla de ${peer}?`,
    line: count => `¿Tiene ahora algún compañero ${count} o más en su fila?`,
  },
  did: {
    whole: (page, time) => `Diste por entera la página ${page} tras ${time}.`,
    degraded: (page, time) => `Diste la página ${page} en parte tras ${time}.`,
    hedged: (page, time) => `Pediste al otro compañero para la página ${page} tras ${time}.`,
    askedBoth: page => `Pediste dos veces cada parte de la página ${page}.`,
    busy: count => `Dijiste «ocupado» con ${count} en tu fila.`,
    took: count => `Aceptaste uno más con ${count} en tu fila.`,
  },
  believed: {
    whole: page => `Diste por entera la página ${page}.`,
    thereIsTime: page => `Retuviste la página ${page}.`,
    roomForAll: 'No rechazaste a nadie.',
    twice: 'Pediste dos veces, para ir rápido.',
    waited: (time, peer) => `Esperaste ${time} a ${peer}.`,
  },
  was: {
    whole: 'Tenía las tres partes.',
    lacked: parts => `No tenía ${theParts(parts)}.`,
    left: 'Su cliente no podía esperar más.',
    leftWhole: 'Estaba entera, y su cliente se iba.',
    down: peer => `${peer} no estaba en marcha.`,
    closed: peer => `La ventanilla de ${peer} estaba cerrada.`,
    open: (peer, count) => `La ventanilla de ${peer} estaba abierta, con ${count} en la fila.`,
    place: (peer, place) => `Eras el número ${place} en la fila de ${peer}.`,
    notInLine: peer => `${peer} no te tenía en su fila.`,
    nobodyOwed: 'Nadie trabajaba en ello.',
    others: count => `Peticiones de otros que esperaban en las filas: ${count}.`,
    longest: count => `La fila más larga tenía ${count}.`,
    ownLine: count => `Así que ${count} quedaron atascados en tu fila.`,
    ownOpen: 'Tu ventanilla estaba abierta.',
    stillClosed: time => `Tu ventanilla siguió cerrada ${time} más.`,
    desk: (isClosed, count) => `Ventanilla ${isClosed ? 'cerrada' : 'abierta'}, ${count} en la fila.`,
  },
  diary: {
    asks: count => `Un cliente quiere una página. Envío ${count} peticiones.`,
    hedges: time => `Un cliente lleva ${time} esperando. Pido al otro compañero.`,
    waits: time => `Un cliente lleva ${time} esperando. Sigo esperando.`,
    degrades: time => `Un cliente lleva ${time} esperando. Respondo en parte.`,
    whole: count => `Tengo ${count} de 3 partes. Digo «entera».`,
    takes: count => `Mi fila tiene ${count}. Acepto uno más.`,
    busy: count => `Mi fila tiene ${count}. Digo «ocupado».`,
  },
}
