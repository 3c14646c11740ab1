import type { english } from './en.ts'

export const spanish: typeof english = {
  cap: {
    idea: ['En una partición, un nodo está disponible', 'o es consistente, pero no ambas cosas.'],
    speakerNotes:
      'Sin partición, CAP no obliga a elegir. Durante una, eliges por separado para cada clase de petición.',
    question: 'Un cajero queda aislado de su banco. Quieres 20. ¿Qué debe hacer?',
    answer: 'Cada opción tiene un coste. Muchos cajeros pagan hasta un límite, y el banco ajusta cuentas después.',
    vote: {
      options: ['Pagar cualquier importe', 'Negarse', 'Pagar, hasta un límite', 'Esperar a que el banco responda'],
      correctOption: null,
    },
    commonResponses: [
      { response: 'Elegimos dos de tres.', reply: 'Nadie puede elegir «sin particiones». Las particiones ocurren.' },
      {
        response: 'Nuestra base de datos tiene las tres.',
        reply: 'Pregunta qué hace en una partición. ¿Qué peticiones rechaza, y qué respuestas pueden ser obsoletas?',
      },
    ],
    sources: { 'gilbert-2002': '', 'brewer-2012': 'el cajero' },
    summary:
      'Una partición entre A y B. Un banco tiene 100, y en los dos lados un cliente pide sacar 80: A dice sí, B dice ahora no. En un chat los dos lados reciben un mensaje, y los dos dicen enviado.',
    labels: {
      bank: 'Banco',
      holds: 'tiene 100',
      take: 'sacar 80',
      ok: 'sí',
      notNow: 'ahora no',
      chat: 'Chat',
      lunch: '¿Comemos?',
      hungry: '¿Hay hambre?',
      sent: 'enviado',
    },
  },
  degrade: {
    idea: ['En una partición, decide por tipo de petición:', 'atender, esperar, o atender y reparar luego.'],
    speakerNotes:
      'Decídelo antes de la partición. Durante la partición nadie tiene tiempo de preguntar al responsable del producto.',
    question: 'Acaba la partición. Ambos lados cambiaron un carrito. ¿Cuál vale?',
    answer:
      'Ninguno por sí solo. Fusiónalos: conserva lo que añadió cada lado, y pregunta al cliente donde no coincidan.',
    vote: { options: ['El más nuevo', 'El del lado más grande', 'Ninguno por sí solo'], correctOption: 2 },
    commonResponses: [
      { response: 'Gana el carrito más nuevo.', reply: '¿Según qué reloj? Y el otro cambio se pierde sin avisar.' },
      {
        response: 'Pues que todo pare en una partición.',
        reply: 'Unos precios de hace una hora dañan a pocos clientes. Detén solo lo que pueda violar un invariante.',
      },
    ],
    sources: { 'brewer-2012': '', 'decandia-2007': 'el carrito' },
    summary:
      'Una partición entre A y B. Tres peticiones: ver el precio, añadir al carrito, pagar. Junto a cada una hay tres casillas vacías: atender, esperar, reparar luego.',
    labels: {
      price: 'ver el precio',
      cart: 'añadir al carrito',
      pay: 'pagar',
      goOn: 'atender',
      wait: 'esperar',
      repair: 'reparar luego',
    },
  },
}
