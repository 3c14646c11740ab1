import type { DebriefWords } from './hindsight-en.ts'

const looked = (key: string, twin: string | null): string =>
  twin === null ? `${key} está en mi mesa.` : `${key} está en mi mesa, y ${twin} en mi libro.`

export const debrief: DebriefWords = {
  bets: {
    story: purchase => `No tienes un «anotado» de ${purchase}. ¿Dónde está ahora?`,
    fates: { nowhere: 'Fuera del banco', inLine: 'En su cola', booked: 'En su libro' },
    line: '¿Cuántas cartas hay ahora en el banco, entre su cola y su mesa?',
    unheard: '¿Espera aún alguna caja un pago que ya has anotado?',
    clients: '¿Cuántos clientes esperan ahora en las cajas?',
    howMany: ['Cero', '1 o 2', 'Más'],
    noYes: ['No', 'Sí'],
  },
  did: {
    again: (purchase, time) => `Tras ${time} enviaste ${purchase} otra vez, con la misma clave.`,
    'new-key': (purchase, time) => `Tras ${time} enviaste ${purchase} con una clave nueva.`,
    paid: (purchase, time) => `Tras ${time} dijiste «pagado» de ${purchase}.`,
    unpaid: (purchase, time) => `Tras ${time} dijiste «no cobrado» de ${purchase}.`,
    take: 'Aceptaste una carta más.',
    busy: 'Dijiste «ocupado».',
    book: key => `Anotaste ${key}.`,
    repeat: key => `Dijiste «anotado» de ${key}, sin mover dinero.`,
    backoff: (time, growth) => `Fijaste una primera espera de ${time}, y luego ${growth}× cada vez.`,
    places: places => `Fijaste los sitios de tu cola en ${places}.`,
  },
  was: {
    fate: {
      nowhere: 'El banco no la tenía.',
      inLine: 'Esperaba en la cola del banco.',
      booked: 'El banco la había anotado.',
    },
    newPurchase: 'Era una compra nueva.',
    inBook: 'Su clave estaba en tu libro.',
    otherKey: 'Habías anotado esa compra con otra clave.',
    messages: count => `El banco tenía ${count} ${count === 1 ? 'carta' : 'cartas'} por atender.`,
    clients: count => (count === 1 ? 'Esperaba 1 cliente.' : `Esperaban ${count} clientes.`),
    allHeard: 'Ninguna caja lo esperaba.',
    unheard: till => `${till} lo esperaba.`,
    hadBooked: key => `Había anotado ${key}.`,
    waitedFor: key => `Aún esperaba ${key}.`,
  },
  headlines: {
    newKey: purchase => [`Diste una clave nueva a ${purchase}.`, 'El cliente pagó dos veces.'],
    paid: purchase => [`Dijiste «pagado» de ${purchase}.`, 'El banco no la había anotado.'],
    misled: purchase => [`El banco dijo «anotado» de ${purchase}.`, 'No había movido dinero.'],
    unpaid: purchase => [`Dijiste «no cobrado» de ${purchase}.`, 'El cliente la pagó.'],
    impatient: copies => ['Reintentaste una y otra vez.', `Había ${copies} copias en la cola.`],
    moved: purchase => [`No oíste nada de ${purchase}.`, 'El dinero se había movido.'],
    bookedTwice: key => [`Anotaste ${key} como nueva.`, 'Ya estaba en tu libro.'],
    lookedAlike: key => [`Tomaste ${key} por repetida.`, 'Nadie la había pagado.'],
    twoKeys: ['Viste dos claves.', 'Era una sola compra.'],
    longLine: waiting => ['Tenías sitio para todos.', `Esperaban ${waiting}, y la mesa iba igual de lenta.`],
    unheard: (purchase, till) => [`Para ti ${purchase} estaba hecha.`, `${till} seguía esperando.`],
  },
  botLog: {
    comes: purchase => `Llega un cliente con ${purchase}.`,
    waited: (purchase, time) => `Llevo ${time} esperando ${purchase}.`,
    heard: purchase => `El banco ha anotado ${purchase}.`,
    does: {
      charge: 'La uso como clave.',
      again: 'Envío otra vez la misma clave.',
      'new-key': 'Cobro con una clave mía.',
      paid: 'Digo «pagado».',
      unpaid: 'Digo «no cobrado».',
    },
    take: waiting => `En mi cola hay ${waiting}. Acepto una más.`,
    busy: waiting => `En mi cola hay ${waiting}. Digo «ocupado».`,
    book: (key, twin) => `${looked(key, twin)} La anoto.`,
    repeat: (key, twin) => `${looked(key, twin)} Solo digo «anotado».`,
  },
}
