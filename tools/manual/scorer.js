// Sphinx gives most results the same score, and sorts those alphabetically. So rank them by the query's words in their
// title. Guides come before the pages that contain almost every word.
var Scorer = {
  objNameMatch: 11, objPartialMatch: 6, objPrio: {}, objPrioDefault: 0,
  title: 15, partialTitle: 7, term: 5, partialTerm: 2,
  score([page, title, anchor, , score]) {
    const secondary = /^(docs\/(errors|roles|modules|filters|testing|measurements|architecture)$|roles\/|lab\/|CHANGELOG)/;
    const stemmer = new Stemmer();
    const stems = (text) => splitQuery(text.toLowerCase()).map((word) => stemmer.stemWord(word));
    const query = new URLSearchParams(location.search).get("q") ?? "";
    const words = stems(query).filter((word) => !stopwords.has(word));
    const inTitle = words.filter((word) => stems(title).includes(word)).length;
    const total = score + 12 * inTitle + (page === "docs/variables" && query.startsWith("kube_") ? 5 : 0);
    return !anchor && secondary.test(page) ? total / 4 : total;
  },
};

// Sphinx requires every word. Ignore words that no page has, and if few pages have all the others, any one of those too.
const searchAllWords = Search.performTermsSearch;
Search.performTermsSearch = (terms, excluded) => {
  const search = (words) => searchAllWords(new Set(words), excluded);
  const known = [...terms].filter((word) => search([word]).length);
  const results = search(known);
  if (results.length >= 3) return results;
  return results.concat(known.flatMap((omitted) => search(known.filter((word) => word !== omitted))));
};
