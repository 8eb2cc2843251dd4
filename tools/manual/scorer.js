// Sphinx's default weights, but the guides rank above the reference pages, which contain almost every word.
var Scorer = {
  objNameMatch: 11, objPartialMatch: 6, objPrio: {}, objPrioDefault: 0,
  title: 15, partialTitle: 7, term: 5, partialTerm: 2,
  score: ([page, , anchor, , score]) => (!anchor && /^(docs\/(errors|roles|testing)$|roles\/|lab\/)/.test(page) ? score / 2 : score),
};
